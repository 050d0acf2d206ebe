package dev.fileswarm.agent.history.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.history.HistoryUsage;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a home's history: for each artifact, the versions that this machine has had, and the files that they lost. Thread-safe.
 *
 * <p><b>Limits.</b> All artifacts share one budget, which {@link HistoryBudget} enforces by deleting old records. History also gives way
 * to downloads on a full disk. A kept file can therefore vanish at any time, unless a {@link Pin} holds it. Pins may exceed the budget.
 * New files enter through an {@link Intake}, which refuses those that are too large.
 *
 * <p><b>Atomicity.</b> A file is synced before the record that names it, and that record is synced before the call returns. The caller
 * may then destroy the original. A crash in between leaves a file without a record, which the next thinning deletes. Deleting goes in
 * the same order, files first, so a crash can also leave a record without its file. Readers must expect that, and verify what they read.
 *
 * <p><b>Failures.</b> A write that fails throws, and leaves the earlier records intact. A damaged line of a log is skipped. That costs
 * its own record and may cost the versions before it, whose files can still be restored by their ids.
 *
 * <p>Only one process may use the folder. One lock guards all logs, and is held during file I/O in the home, but never while a user's
 * file is read. docs/internals/history.md has the format.
 */
public final class HistoryStore {
    public static final long DEFAULT_BYTES = 2L << 30;
    private static final Logger log = LoggerFactory.getLogger(HistoryStore.class);

    /** The most that history leaves free on its disk, beyond the reserved space. */
    private static final long HEADROOM_BYTES = 16 << 20;

    private final Path root;
    private final long budgetBytes;
    private final DiskRoom room;
    private final InstantSource time;

    @GuardedBy("this")
    private final HistoryClock clock;

    @GuardedBy("this")
    private final HistoryFolders folders;

    @GuardedBy("this")
    private final HistoryBudget budget;

    /** Deletes what a killed agent has left half done. */
    public HistoryStore(Path storeFolder, long budgetBytes, DiskRoom room, InstantSource time, Supplier<List<Pin>> pins)
            throws IOException {
        this.root = StoreFile.HISTORY.in(storeFolder);
        this.budgetBytes = budgetBytes;
        this.room = room;
        this.time = time;
        this.clock = new HistoryClock(root.resolve("clock.json"), time);
        this.folders = new HistoryFolders(root, time);
        this.budget = new HistoryBudget(folders, budgetBytes, time, clock, pins);
        Folders.deleteRecursively(root.resolve("scratch"));
    }

    public boolean isOn() {
        return budgetBytes > 0;
    }

    /** Names versions whose indexes stay, whatever their age. Their files do not. The supplier must not block. */
    public synchronized void keepListing(Supplier<Set<Reference>> versions) {
        budget.keepListing(versions);
    }

    long budgetBytes() {
        return budgetBytes;
    }

    public synchronized HistoryLog records(ArtifactId artifact) throws IOException {
        return folders.of(artifact).records();
    }

    public synchronized List<ArtifactId> artifacts() throws IOException {
        return HistoryFolders.recordsOf(folders.all()).stream()
                .flatMap(records -> Stream.ofNullable(records.artifact()))
                .toList();
    }

    public synchronized Timeline open(ArtifactId artifact) throws IOException {
        return new Timeline(folders.of(artifact));
    }

    /** Where a content is if it was kept. */
    public Path fileOf(ArtifactId artifact, ContentId content) {
        return HistoryFolders.pathOf(root, artifact).resolve(content.toString());
    }

    /** Makes a version the last one of its artifact. Its index must be on disk durably. */
    public synchronized void record(ArtifactVersion version, VersionStep.Holding holding, Path index)
            throws IOException {
        HistoryFolder folder = folders.of(version.artifact());
        List<VersionStep> former = folder.records().steps();
        ArtifactVersion signed = version.withoutCopyCount();
        if (!former.isEmpty()
                && former.getLast().version().equals(signed)
                && former.getLast().holding().compareTo(holding) <= 0) return;
        PrivateFiles.createFolder(root);
        VersionStep step = folder.record(signed, holding, index, clock.millis());
        budget.count(former.isEmpty() ? 0 : Retention.costOf(step), step.undo().size(), /* areFiles= */ false);
    }

    /** Sets the modes of a recorded version. They become durable with the next record; a version that loses them is restored as private. */
    public synchronized void recordModes(ArtifactId artifact, long number, Modes modes) throws IOException {
        HistoryLog former = records(artifact);
        if (former.steps().isEmpty() || modes.equals(former.modes().get(number))) return;
        Modes last = former.lastModes();
        Map<Long, Modes> added = Map.of(number, last != null && last.equals(modes) ? last : modes);
        folders.of(artifact).append(new HistoryLog(artifact, List.of(), List.of(), added));
    }

    /** Takes over durable files that are named by their content ids. The caller has {@linkplain #makeRoom made room}. */
    synchronized void add(ArtifactId artifact, List<KeptFile> files, Collection<Path> staged) throws IOException {
        HistoryFolder folder = folders.of(artifact);
        PrivateFiles.createFolder(folder.path());
        long addedBytes = Retention.costOf(0) * files.size();
        for (Path file : staged) {
            Path target = folder.fileOf(file.getFileName().toString());
            if (!Files.exists(target)) addedBytes += Retention.costOf(Files.size(file)) - Retention.costOf(0);
            DurableFiles.renameUnsynced(file, target);
        }
        folder.append(new HistoryLog(artifact, List.of(), files, Map.of()));
        budget.count(addedBytes, files.size(), /* areFiles= */ true);
    }

    synchronized KeptFile describe(
            TreeEntry.File file, KeptFile.Reason reason, long version, boolean isPrivate, @Nullable Modes modes)
            throws IOException {
        return new KeptFile(
                file.path(),
                EntryText.of(file),
                reason,
                version,
                isPrivate,
                time.millis(),
                clock.millis(),
                modes == null ? null : modes.files().of(file.path()));
    }

    /** Frees old records for new ones, and returns how many bytes the disk has for those. */
    synchronized long makeRoom(long wantedBytes) throws IOException {
        PrivateFiles.createFolder(root);
        budget.makeRoom(wantedBytes);
        long headroomBytes = Math.min(HEADROOM_BYTES, DiskRoom.headroomBytes(root));
        giveWay(root, wantedBytes + headroomBytes);
        return room.spareBytes(root) - headroomBytes;
    }

    /** Frees as much as a write to a folder lacks, if that makes it fit. */
    public void giveWay(Path folder, long neededBytes) {
        try {
            if (neededBytes <= 0 || !Files.isDirectory(root)) return;
            long lackingBytes = neededBytes - room.spareBytes(folder);
            if (lackingBytes <= 0
                    || FileStatus.of(folder).device() != FileStatus.of(root).device()) return;
            synchronized (this) {
                budget.free(lackingBytes);
            }
        } catch (IOException e) {
            log.info("history cannot make room in {}: {}", folder, e.toString());
        }
    }

    public synchronized HistoryUsage usage() throws IOException {
        return budget.usage();
    }

    /**
     * Thins hourly while records are added, and otherwise daily. Call it periodically from a thread that may block.
     *
     * @param isInUse whether an artifact has a working copy; the last version of any other is forgotten with its last file
     */
    public synchronized void maintain(Predicate<ArtifactId> isInUse) throws IOException {
        folders.unloadIfIdle();
        budget.thinIfDue(artifact -> isOn() && isInUse.test(artifact));
    }

    /** Erases an artifact's history durably, and returns whether it had any. */
    public synchronized boolean erase(ArtifactId artifact) throws IOException {
        HistoryFolder folder = beginErasing(artifact);
        if (!Files.exists(folder.path())) return false;
        folder.delete();
        DurableFiles.syncFolder(root);
        return true;
    }

    /** The same for a version, and the files that no other version has. */
    public synchronized boolean erase(ArtifactId artifact, long number) throws IOException {
        HistoryFolder folder = beginErasing(artifact);
        try (Timeline timeline = new Timeline(folder)) {
            HistoryLog kept = timeline.without(number);
            if (kept.equals(folder.records())) return false;
            folder.sweep(kept);
            folder.rewrite(kept);
            DurableFiles.syncFolder(folder.path());
            return true;
        }
    }

    private synchronized HistoryFolder beginErasing(ArtifactId artifact) throws IOException {
        budget.forgetCount();
        return folders.of(artifact);
    }

    /** A temporary folder on history's file system. */
    public record Scratch(Path path) implements Closeable {
        @Override
        public void close() throws IOException {
            Folders.deleteRecursively(path);
        }
    }

    public Scratch scratch() throws IOException {
        PrivateFiles.createFolder(root.resolve("scratch"));
        return new Scratch(Files.createTempDirectory(root.resolve("scratch"), ""));
    }
}
