package dev.fileswarm.agent.sharing.tree.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.SnapshotTarget;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFlushTest {
    @Test
    void a_flush_outlives_its_interrupted_caller(@TempDir Path source, @TempDir Path store) throws Exception {
        Files.writeString(source.resolve("weights"), "new");
        CopyFolder folder = CopyFolder.create(store, /* isPrivate= */ false);
        SnapshotFlush flush = new SnapshotFlush(folder);
        SnapshotTarget target = flush.target(SnapshotTarget.Base.NONE);
        TreeScanner.scanForPush(source, ScanOptions.DEFAULT, folder.metadata(), null, target, HashProgress.NONE);
        folder.markUnflushed();

        Thread.currentThread().interrupt();
        Throwable thrown = catchThrowable(() -> flush.finishEvenIfCancelled(HashProgress.NONE));
        Thread.interrupted();

        // A disk in memory may be done before the caller waits.
        if (thrown != null)
            assertThat(thrown).isInstanceOfAny(ClosedByInterruptException.class, CancellationException.class);
        Awaitility.await().until(() -> !folder.isUnflushed());
    }
}
