package dev.fileswarm.agent.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.SnapshotTarget;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFlushTest {
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private ServedCopyFolder folder;
    private SnapshotFlush flush;

    @BeforeEach
    void writeSnapshot(@TempDir Path source, @TempDir Path store) throws Exception {
        Files.writeString(source.resolve("weights"), "new");
        folder = ServedCopyFolder.create(store, /* isPrivate= */ false);
        flush = new SnapshotFlush(folder);
        SnapshotTarget target = flush.target(SnapshotTarget.Base.NONE, (_, _) -> {});
        TreeScanner.scanForPush(source, ScanOptions.DEFAULT, folder.metadata(), null, target, HashProgress.NONE);
        folder.markUnflushed();
    }

    @Test
    void a_flush_outlives_its_interrupted_caller() {
        Throwable thrown = finishInterrupted();

        // A disk in memory may be done before the caller waits.
        if (thrown != null) assertThat(thrown).isInstanceOf(InterruptedException.class);
        Awaitility.await().until(() -> !folder.isUnflushed());
        assertThat(hasFailed).isFalse();
    }

    @Test
    void a_failure_is_reported_while_the_caller_waits() throws Exception {
        Files.delete(folder.snapshot().resolve("weights"));

        assertThat(catchThrowable(this::finish)).isInstanceOf(NoSuchFileException.class);

        assertThat(hasFailed).isTrue();
        assertThat(folder.isUnflushed()).isTrue();
    }

    @Test
    void an_unchecked_failure_is_reported_too(@TempDir Path other) throws Exception {
        try (FileSystem closed = FileSystems.newFileSystem(other.resolve("store.zip"), Map.of("create", true))) {
            flush = new SnapshotFlush(new ServedCopyFolder(closed.getPath("/")));
        }

        assertThat(catchThrowable(this::finish)).hasRootCauseInstanceOf(ClosedFileSystemException.class);
        assertThat(hasFailed).isTrue();
    }

    @Test
    void a_failure_is_reported_after_the_caller_has_left() throws Exception {
        Files.delete(folder.snapshot().resolve("weights"));

        assertThat(finishInterrupted()).isNotNull();

        Awaitility.await().untilTrue(hasFailed);
        assertThat(folder.isUnflushed()).isTrue();
    }

    private Throwable finishInterrupted() {
        Thread.currentThread().interrupt();
        Throwable thrown = catchThrowable(this::finish);
        Thread.interrupted();
        return thrown;
    }

    private void finish() throws Exception {
        flush.finishEvenIfCancelled(HashProgress.NONE, () -> hasFailed.set(true));
    }
}
