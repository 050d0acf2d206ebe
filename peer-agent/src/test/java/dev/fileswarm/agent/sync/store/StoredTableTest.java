package dev.fileswarm.agent.sync.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class StoredTableTest {
    private static final int ROWS = 200;

    @TempDir
    Path folder;

    private StoredTable openFilled() {
        try (StoredTable table = StoredTable.open(folder.resolve("table.mv"))) {
            for (int number = 0; number < ROWS; number++) table.put(rowOf(number, 1));
            table.commit(table.state(), /* isDurable= */ true);
        }
        return StoredTable.open(folder.resolve("table.mv"));
    }

    private static PathRow rowOf(int number, long version) {
        return PathRow.empty("folder-" + number).withHead(new Revision(PathEntry.FOLDER, version, 1, "anna"));
    }

    @Test
    void an_interrupted_reader_leaves_the_table_open_for_the_others() throws InterruptedException {
        try (StoredTable table = openFilled()) {
            Thread.ofVirtual()
                    .start(() -> {
                        Thread.currentThread().interrupt();
                        table.ask(() -> table.find("folder-7") != null);
                    })
                    .join();

            assertThat(table.find("folder-7")).isEqualTo(rowOf(7, 1));
        }
    }

    @Test
    void a_table_that_has_grown_by_many_commits_shrinks_and_keeps_everything() throws IOException {
        Path file = folder.resolve("table.mv");
        TableState state = TableState.NEW.marked(7);
        try (StoredTable table = openFilled()) {
            table.addKey("key");
            for (int version = 2; version <= 400; version++) {
                for (int number = 0; number < ROWS; number++) table.put(rowOf(number, version));
                table.commit(state, /* isDurable= */ false);
            }
        }
        long formerBytes = Files.size(file);

        StoredTable.shrink(file);

        assertThat(Files.size(file)).isLessThan(formerBytes / 10);
        try (StoredTable table = StoredTable.open(file)) {
            for (int number = 0; number < ROWS; number++)
                assertThat(table.find("folder-" + number)).isEqualTo(rowOf(number, 400));
            assertThat(table.ceilingKey("")).isEqualTo("key");
            assertThat(table.state()).isEqualTo(state);
        }
    }

    @Test
    void the_memory_of_a_small_table_stays_level_over_many_saves() {
        try (StoredTable table = openFilled()) {
            for (int save = 2; save < 500; save++) {
                table.put(rowOf(save % ROWS, save));
                table.commit(table.state(), /* isDurable= */ false);
            }

            assertThat(table.cachedMebibytes()).isLessThanOrEqualTo(1);
        }
    }
}
