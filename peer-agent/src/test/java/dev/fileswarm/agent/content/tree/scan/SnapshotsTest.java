package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.tree.FileIdentity;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

class SnapshotsTest extends ScanFixture {
    @Test
    void a_snapshot_has_the_tree_and_nothing_else_and_survives_edits() throws Exception {
        SortedMap<String, String> expected =
                TestTree.describe(TestTree.random(1).file("edited", "old").writeFolder(source));
        Files.createDirectory(source.resolve(".git"));
        scan();

        Path snapshot = snapshot();
        Files.writeString(source.resolve("edited"), "new");

        assertThat(TestTree.describe(snapshot)).isEqualTo(expected);
    }

    @Test
    void a_file_that_changed_since_the_scan_fails_the_snapshot() throws Exception {
        new TestTree().folder("a").file("a/edited", "old").link("b", "a").writeFolder(source);
        scan();
        Files.writeString(source.resolve("a/edited"), "new");

        assertThatThrownBy(this::snapshot)
                .isInstanceOf(ScanException.class)
                .hasMessageContaining("a/edited\": it changed");
    }

    @Test
    void the_snapshot_of_a_single_file_is_a_file_whose_identity_is_recorded() throws Exception {
        Files.writeString(source, "x");
        scan();

        Path snapshot = snapshot();

        assertThat(snapshot).hasContent("x");
        try (FileIdentityTable copied = FileIdentityTable.openReadOnly(folder.resolve("copied"))) {
            assertThat(copied.get(0)).contains(FileIdentity.of(snapshot));
        }
    }

    @Test
    void an_existing_destination_is_left_alone() throws Exception {
        Files.writeString(source, "x");
        scan();
        Path existing = Files.writeString(folder.resolve("snapshot"), "precious");

        assertThatThrownBy(this::snapshot).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(existing).hasContent("precious");
    }

    private Path snapshot() throws Exception {
        Path snapshot = folder.resolve("snapshot");
        try (TreeIndex index = TreeIndex.open(latest.index());
                FileIdentityTable scanned = FileIdentityTable.openReadOnly(latest.identities());
                FileIdentityTable copied = FileIdentityTable.open(folder.resolve("copied"))) {
            Snapshots.copy(index, source, snapshot, scanned, copied);
        }
        return snapshot;
    }
}
