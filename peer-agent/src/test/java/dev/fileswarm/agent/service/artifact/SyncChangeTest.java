package dev.fileswarm.agent.service.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class SyncChangeTest {
    private static final PathEntry OLD = new PathEntry.File(TestIds.content("old"), false, 0);
    private static final PathEntry NEW = new PathEntry.File(TestIds.content("new"), false, 0);

    private static SyncChange of(Edit... edits) {
        return SyncChange.of(7, List.of("ben"), Instant.EPOCH, List.of(edits));
    }

    @Test
    void a_deletion_beside_an_edit_is_called_a_deletion() {
        assertThat(of(new Edit("a", OLD, null), new Edit("b", OLD, NEW)).summary())
                .isEqualTo("ben changed \"b\", and deleted \"a\" in v7");
    }

    @Test
    void a_deletion_is_counted_where_its_path_is_not_named() {
        SyncChange change = of(
                new Edit("a", OLD, null),
                new Edit("b", null, NEW),
                new Edit("c", null, NEW),
                new Edit("d", null, NEW),
                new Edit("e", null, NEW));

        assertThat(change.summary()).isEqualTo("ben added \"b\", \"c\", \"d\" and 1 more, and deleted 1 file in v7");
    }

    @Test
    void a_move_is_no_deletion_but_still_counts_as_added_and_removed() {
        SyncChange change = of(new Edit("a", OLD, null), new Edit("b", null, OLD, "a"));

        assertThat(change.summary()).isEqualTo("ben moved \"b\" in v7");
        assertThat(change).isEqualTo(new SyncChange(7, List.of("ben"), Instant.EPOCH, 1, 0, 1, 1L, List.of("b", "a")));
    }

    @Test
    void a_change_that_an_earlier_release_has_stored_is_read(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("change.json"), """
                {"version":7,"by":["ben"],"time":"2027-01-04T14:05:07Z","added":0,"changed":1,"removed":1,"paths":["b","a"]}
                """);

        assertThat(StoredJson.read(file, SyncChange.class).summary())
                .isEqualTo("ben changed \"b\", and deleted \"a\" in v7");
    }
}
