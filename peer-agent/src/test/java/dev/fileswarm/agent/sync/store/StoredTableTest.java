package dev.fileswarm.agent.sync.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.protocol.chain.PathEntry;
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
