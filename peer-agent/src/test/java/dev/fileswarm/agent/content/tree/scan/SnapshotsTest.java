package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Writeback;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.files.FileIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

class SnapshotsTest extends ScanFixture {
    @Test
    void a_snapshot_has_the_tree_and_nothing_else_and_survives_edits() throws Exception {
        SortedMap<String, String> expected =
                TestTree.describe(TestTree.random(1).file("edited", "old").writeFolder(source));
        Files.createDirectory(source.resolve(".git"));

        Path snapshot = snapshot();
        Files.writeString(source.resolve("edited"), "new");

        assertThat(TestTree.describe(snapshot)).isEqualTo(expected);
    }

    @Test
    void a_file_that_changes_during_the_scan_fails_the_snapshot() throws Exception {
        new TestTree().folder("a").file("a/edited", "old").link("b", "a").writeFolder(source);

        assertThatThrownBy(() -> snapshot((_, _) -> overwrite(source.resolve("a/edited"))))
                .isInstanceOf(ScanException.class)
                .hasMessageContaining("a/edited\": it changed");
    }

    @Test
    void the_snapshot_of_a_single_file_is_a_file_whose_identity_is_recorded() throws Exception {
        Files.writeString(source, "x");

        Path snapshot = snapshot();

        assertThat(snapshot).hasContent("x");
        try (FileIdentityTable copied = FileIdentityTable.openReadOnly(folder.resolve("copied"))) {
            assertThat(copied.get(0)).contains(FileIdentity.of(snapshot));
        }
    }

    @Test
    void an_existing_destination_is_left_alone() throws Exception {
        Files.writeString(source, "x");

        Path existing = Files.writeString(folder.resolve("snapshot"), "precious");

        assertThatThrownBy(this::snapshot).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(existing).hasContent("precious");
    }

    @Test
    void a_large_file_that_changes_while_it_is_read_fails_the_snapshot() throws Exception {
        Files.write(source, new byte[40 * MIB]);

        assertThatThrownBy(() -> snapshot((done, _) -> {
                    if (done == MIB) overwrite(source);
                }))
                .isInstanceOf(ScanException.class)
                .hasMessageContaining("it changed");
        assertThat(folder.resolve("metadata")).isEmptyDirectory();
    }

    private static void overwrite(Path file) {
        try {
            Files.writeString(file, "new", StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path snapshot() throws Exception {
        return snapshot(HashProgress.NONE);
    }

    private Path snapshot(HashProgress progress) throws Exception {
        SnapshotTarget target = new SnapshotTarget(
                folder.resolve("snapshot"),
                folder.resolve("copied"),
                SnapshotTarget.Base.NONE,
                Writeback.trailing(),
                (_, _) -> {});
        TreeScanner.scanForPush(
                source, ScanOptions.DEFAULT, new TreeMetadata(folder.resolve("metadata")), null, target, progress);
        return target.root();
    }
}
