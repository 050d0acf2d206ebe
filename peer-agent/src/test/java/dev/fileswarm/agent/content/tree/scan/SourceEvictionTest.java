package dev.fileswarm.agent.content.tree.scan;

import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Writeback;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.disk.CachedPages;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a push, the page cache holds the copy that is served. */
@Needs(Ability.WRITEBACK_CONTROL)
class SourceEvictionTest extends ScanFixture {
    private static final int SIZE_BYTES = 64 * MIB;

    @BeforeEach
    void writeSource() throws IOException {
        assumeTrue(Files.getFileStore(folder).type().equals("ext4"), "needs a disk without reflinks");
        Files.write(source, randomBytes(1, SIZE_BYTES));
        try (FileChannel file = FileChannel.open(source, StandardOpenOption.WRITE)) {
            file.force(false); // dirty pages cannot be evicted
        }
    }

    @Test
    void a_written_snapshot_takes_the_place_of_its_source() throws Exception {
        Path snapshot = folder.resolve("snapshot");

        push(new SnapshotTarget(
                snapshot, folder.resolve("copied"), SnapshotTarget.Base.NONE, Writeback.trailing(), (_, _) -> {}));

        assertThat(CachedPages.mebibytesOf(source)).isLessThan(SIZE_BYTES / MIB / 2);
        assertThat(CachedPages.mebibytesOf(snapshot)).isGreaterThan(SIZE_BYTES / MIB / 2);
        assertThat(Files.mismatch(source, snapshot)).isEqualTo(-1);
    }

    @Test
    void a_source_without_a_snapshot_stays_cached() throws Exception {
        push(null);

        assertThat(CachedPages.mebibytesOf(source)).isGreaterThan(SIZE_BYTES / MIB / 2);
    }

    private void push(SnapshotTarget snapshot) throws Exception {
        TreeMetadata into = new TreeMetadata(folder.resolve("push"));
        TreeScanner.scanForPush(source, ScanOptions.DEFAULT, into, null, snapshot, HashProgress.NONE);
    }
}
