package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.disk.Syncer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.StreamSupport;

/** Makes the files of a tree durable: with one {@code syncfs} where that proves it, and otherwise as a {@link Syncer.Batch}. */
public final class DiskSync {
    /** Up to this many new entries are synced one by one, which does not wait for the writes of other programs. */
    private static final int FEW_ENTRIES = 32;

    private static final Syncer SYNCER = Syncer.current();

    /** Below this, the last checks of a tree take less time than a second sync. */
    private static final int MIN_ENTRIES_FOR_EARLY_START = 2_000;

    static final DiskSync NOT_STARTED = new DiskSync(CompletableFuture.completedFuture(true));

    /** Whether the early calls of {@code syncfs} have met no error. A later one would not report that error again. */
    private final CompletableFuture<Boolean> isClean;

    private DiskSync(CompletableFuture<Boolean> isClean) {
        this.isClean = isClean;
    }

    /** Lets the disk write a large tree in the background, so that {@link #finish} has little left to wait for. */
    DiskSync start(Path root, TreeIndex index, Iterable<TreeEntry> entries) {
        if (!Ability.WRITEBACK_CONTROL.isAvailable()
                || index.entryCount() < MIN_ENTRIES_FOR_EARLY_START
                || !hasMany(entries)) return this;
        return new DiskSync(isClean.thenApplyAsync(
                wasClean -> SYNCER.syncFileSystem(root) && wasClean,
                Thread.ofPlatform().name("syncfs").daemon()::start));
    }

    public static void sync(Path root, TreeIndex index, PathFilter filter) throws IOException {
        NOT_STARTED.finish(root, index, filter.entriesOf(index));
    }

    /** The same for the entries of the folders that an update has changed. */
    public static void syncFolders(Path root, Collection<Path> folders, boolean isOneMount) throws IOException {
        if (folders.size() > FEW_ENTRIES
                && isOneMount
                && SYNCER.syncFileSystem(root)
                && SYNCER.isFileSystemSyncProof(root)) return;
        Syncer.Batch batch = SYNCER.newBatch();
        folders.forEach(batch::addFolder);
        batch.finish();
    }

    /** The same for the data of some files in one folder. */
    public static void sync(Path folder, Collection<Path> files) throws IOException, InterruptedException {
        if (files.size() > FEW_ENTRIES && SYNCER.syncFileSystem(folder) && SYNCER.isFileSystemSyncProof(folder)) return;
        Syncer.Batch batch = SYNCER.newBatch();
        if (files.size() == 1) batch.addFile(files.iterator().next());
        else ParallelTasks.run("fsync", files.iterator(), () -> batch::addFile);
        batch.finish();
    }

    void finish(Path root, TreeIndex index, Iterable<TreeEntry> entries) throws IOException {
        if (hasMany(entries) && isClean.join() && SYNCER.syncFileSystem(root) && SYNCER.isFileSystemSyncProof(root))
            return;
        // These are cheap after a syncfs that proves nothing. A failed one may be about another program's file.
        Syncer.Batch batch = SYNCER.newBatch();
        try {
            ParallelTasks.run("fsync", entries.iterator(), () -> entry -> {
                Path path = BodyRange.locate(index, root, entry);
                switch (entry) {
                    case TreeEntry.File _ -> batch.addFile(path);
                    case TreeEntry.Folder _ -> batch.addFolder(path);
                    case TreeEntry.Link _ -> {} // synced with its folder
                }
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (CancellationException) new CancellationException("interrupted").initCause(e);
        }
        if (!index.isSingleFile()) batch.addFolder(root);
        batch.finish();
    }

    private static boolean hasMany(Iterable<TreeEntry> entries) {
        return StreamSupport.stream(entries.spliterator(), false)
                .skip(FEW_ENTRIES)
                .findAny()
                .isPresent();
    }
}
