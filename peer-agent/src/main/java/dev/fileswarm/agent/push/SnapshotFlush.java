package dev.fileswarm.agent.push;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Writeback;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.scan.SnapshotTarget;
import dev.fileswarm.agent.content.tree.staging.DiskSync;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.SymbolicLinks;
import dev.fileswarm.agent.swarm.library.FileCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the snapshot in a copy's folder durable. A large one is served from the page cache while the disk catches up. Its folder is
 * marked as unflushed meanwhile, and is not served after a restart until {@link #recoverFrom} has run.
 */
final class SnapshotFlush {
    private static final Logger log = LoggerFactory.getLogger(SnapshotFlush.class);

    /** A disk writes less than this in about the time that the mark and the tracker take. */
    static final long MIN_DEFERRED_BYTES = 16 << 20;

    private final ServedCopyFolder folder;
    private final Writeback writeback = Writeback.trailing();

    SnapshotFlush(ServedCopyFolder folder) {
        this.folder = folder;
    }

    /** Where the scan writes. */
    SnapshotTarget target(SnapshotTarget.Base base, SnapshotTarget.Room room) {
        return new SnapshotTarget(folder.snapshot(), folder.snapshotIdentities(), base, writeback, room);
    }

    /** Waits for the disk, and removes the mark. */
    void finish(HashProgress progress) throws IOException, InterruptedException {
        writeback.await(progress);
        try (TreeIndex index = folder.metadata().openIndex()) {
            DiskSync.sync(folder.snapshot(), index, PathFilter.ALL);
        }
        folder.markFlushed();
    }

    /**
     * The same for a published snapshot. Cancelling ends only the caller's wait. The sync has its own thread, because an interrupted one
     * could drop a write error, which the kernel reports only once.
     *
     * @param onFailure runs if the disk may have lost data, whether or not the caller still waits
     */
    void finishEvenIfCancelled(HashProgress progress, Runnable onFailure) throws IOException, InterruptedException {
        FutureTask<Optional<IOException>> sync = new FutureTask<>(() -> tryFinish(onFailure));
        try {
            writeback.await(progress);
        } finally {
            Thread.ofPlatform().name("flush snapshot").daemon().start(sync);
        }
        try {
            Optional<IOException> failure = sync.get();
            if (failure.isPresent()) throw failure.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot flush " + folder.snapshot(), e);
        }
    }

    /** Returns the failure. */
    private Optional<IOException> tryFinish(Runnable onFailure) throws InterruptedException {
        try {
            finish(HashProgress.NONE);
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            onFailure.run();
            if (folder.isUnflushed())
                log.warn("cannot flush {}; the next start verifies it: {}", folder.snapshot(), e.toString());
            return Optional.of(e instanceof IOException failure ? failure : new IOException(e.getMessage(), e));
        }
    }

    /** Hashes every file of an unflushed snapshot, and copies the damaged ones again. A file that has changed in the source is left out. */
    void recoverFrom(Path source) throws IOException, InterruptedException {
        if (!folder.isUnflushed()) return;
        BitSet lost = new BitSet();
        try (TreeIndex index = folder.metadata().openIndex();
                FileIdentityTable identities = FileIdentityTable.open(folder.snapshotIdentities())) {
            if (!index.isSingleFile()) Files.createDirectories(folder.snapshot());
            for (TreeEntry entry : index.entries()) {
                Path copy = BodyRange.locate(index, folder.snapshot(), entry);
                switch (entry) {
                    case TreeEntry.Folder _ -> Files.createDirectories(copy);
                    case TreeEntry.Link link -> {
                        Files.deleteIfExists(copy);
                        SymbolicLinks.current().create(copy, link.target());
                    }
                    case TreeEntry.File file -> {
                        // Other snapshots may share the file, and change its ctime.
                        if (hasContent(copy, file) || copyAgain(BodyRange.locate(index, source, file), copy, file))
                            identities.put(file.number(), FileIdentity.of(copy).withoutChangeTime());
                        else lost.set(file.number());
                    }
                }
            }
            DiskSync.sync(folder.snapshot(), index, PathFilter.ALL.without(lost));
            identities.sync();
        }
        // The source's disk may be mounted later.
        if (!lost.isEmpty() && !Files.exists(source))
            log.warn("cannot repair the snapshot of {}, which is missing; the next start tries again", source);
        else folder.markFlushed();
    }

    private static boolean copyAgain(Path original, Path copy, TreeEntry.File file)
            throws IOException, InterruptedException {
        Files.deleteIfExists(copy);
        if (!hasSize(original, file) || !Files.isReadable(original)) return false;
        Files.copy(original, copy, StandardCopyOption.COPY_ATTRIBUTES);
        if (hasContent(copy, file)) return true;
        Files.delete(copy);
        return false;
    }

    private static boolean hasContent(Path path, TreeEntry.File file) throws IOException, InterruptedException {
        return hasSize(path, file) && FileCheck.rehash(path, file.content()).isPresent();
    }

    private static boolean hasSize(Path path, TreeEntry.File file) throws IOException {
        return Files.isRegularFile(path) && Files.size(path) == file.sizeBytes();
    }
}
