package dev.fileswarm.agent.history.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.history.HistoryUsage;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a home's history: for each artifact, the versions that this machine has had, and the files that they lost. Thread-safe.
 *
 * <p><b>Limits.</b> All artifacts share one budget on each disk, which {@link HistoryBudget} enforces by deleting old files. History also
 * gives way to downloads on a full disk. A kept file can therefore vanish at any time, unless a {@link Pin} holds it, or it is the first or
 * last state of its path in the past day. Those may exceed the budget. New files enter through an {@link Intake}, and lie in the home or on
 * one of the {@link Shelves}.
 *
 * <p><b>Atomicity.</b> The caller destroys its file only after history has it and its record durably. A crash in between can leave a file
 * without a record, which the next thinning deletes, or a record without its file. Readers must expect that, and verify what they read.
 *
 * <p><b>Failures.</b> A write that fails throws, and leaves the earlier records intact. A damaged line of a log is skipped. That costs
 * its own record and may cost the versions before it, whose files can still be restored by their ids.
 *
 * <p>Only one process may use the folder. One lock guards all logs, and is held during file I/O in the home, but never while a user's
 * file or a shelf is read. docs/internals/history.md has the format.
 */
public final class HistoryStore {
    /** The most files that history has, and so the most that one update can replace without a loss. */
    public static final int MAX_FILES = Retention.MAX_FILES;

    private static final Logger log = LoggerFactory.getLogger(HistoryStore.class);

    /** The most that a copy into history leaves free on its disk, beyond the reserved space. */
    private static final long HEADROOM_BYTES = 16 << 20;

    /** However full history is, the originals get an eighth of its budget, up to this. */
    private static final long MIN_ORIGINALS_BYTES = 256 << 20;

    private final Path root;
    private final OriginalStore originals;
    private final HistorySize size;
    private final Shelves shelves;
    private final DiskRoom room;
    private final InstantSource time;

    @GuardedBy("this")
    private final HistoryClock clock;

    @GuardedBy("this")
    private final HistoryFolders folders;

    @GuardedBy("this")
    private final HistoryBudget budget;

    /** Only reads, so another process may be using the home. */
    public static HistoryUsage usageOf(Path storeFolder, HistorySize size) throws IOException {
        return new HistoryStore(storeFolder, size, DiskRoom.withoutReserve(), InstantSource.system(), List::of).usage();
    }

    public HistoryStore(
            Path storeFolder, HistorySize size, DiskRoom room, InstantSource time, Supplier<List<Pin>> pins) {
        this.root = StoreFile.HISTORY.in(storeFolder);
        this.size = size;
        this.shelves = new Shelves(root.resolve("shelves.json"));
        this.room = room;
        this.time = time;
        this.clock = new HistoryClock(root.resolve("clock.json"), time);
        this.folders = new HistoryFolders(root, time);
        this.budget = new HistoryBudget(folders, shelves, size, time, clock, pins);
        this.originals = new OriginalStore(StoreFile.ORIGINALS.in(storeFolder), room, this::budgetOfOriginals);
    }

    public OriginalStore originals() {
        return originals;
    }

    private long budgetOfOriginals() throws IOException {
        HistoryDisk disk = HistoryDisk.of(nearestFolder(), room);
        long budgetBytes = size.onDiskOf(disk.totalBytes());
        synchronized (this) {
            return Math.max(
                    budgetBytes - budget.storedOn(disk, disk.id()), Math.min(MIN_ORIGINALS_BYTES, budgetBytes / 8));
        }
    }

    /** Deletes what a killed agent has left half done. Call it before any other method. */
    public void tidy() throws IOException {
        Folders.deleteRecursively(root.resolve("scratch"));
    }

    public boolean isOn() {
        return size.isOn();
    }

    /** The budget on a disk of any size. Other machines can be expected to have as much. */
    public long minBudgetBytes() {
        return size.minBytes();
    }

    /** The budget on the home's disk. */
    public long budgetBytes() throws IOException {
        return size.onDiskOf(DiskRoom.totalBytes(nearestFolder()));
    }

    private Path nearestFolder() {
        Path folder = root.toAbsolutePath();
        while (!Files.isDirectory(folder)) folder = Objects.requireNonNull(folder.getParent());
        return folder;
    }

    private long homeDisk() throws IOException {
        return FileInspector.current().diskOf(nearestFolder());
    }

    Shelves shelves() {
        return shelves;
    }

    /** Finds the shelves of a user's folder again, after it was moved or its disk was mounted anew. */
    public void findShelvesAround(Path realPath) {
        try {
            shelves.findAround(realPath);
        } catch (IOException e) {
            log.info("history cannot look for its files beside {}: {}", realPath, e.toString());
        }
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
        return new Timeline(folders.of(artifact), shelvedOf(artifact));
    }

    /** The same together with what other members of a sync have lent. */
    public synchronized Timeline open(ArtifactId artifact, List<Loan> loans) throws IOException {
        return new Timeline(folders.of(artifact), shelvedOf(artifact), loans);
    }

    /** Where a content is if it was kept. */
    public Path fileOf(ArtifactId artifact, ContentId content) throws IOException {
        return new HistoryFolder(HistoryFolders.pathOf(root, artifact)).locate(content, shelvedOf(artifact));
    }

    private synchronized List<Path> shelvedOf(ArtifactId artifact) throws IOException {
        HistoryFolder folder = folders.of(artifact);
        return shelvesOf(folder).stream().map(folder::on).toList();
    }

    private synchronized List<Shelves.Shelf> shelvesOf(HistoryFolder folder) throws IOException {
        if (shelves.all().isEmpty()) return List.of();
        Set<String> names = folder.records().files().shelves();
        return shelves.all().stream()
                .filter(shelf -> names.contains(shelf.name()))
                .toList();
    }

    /** Makes a version the last one of its artifact. Its index must be on disk durably. */
    public synchronized void record(ArtifactVersion version, VersionStep.Holding holding, Path index)
            throws IOException {
        HistoryFolder folder = folders.of(version.artifact());
        List<VersionStep> former = folder.records().steps();
        ArtifactVersion signed = version.withoutCopyCount();
        if (!former.isEmpty()
                && former.getLast().version().equals(signed)
                && former.getLast().holding().compareTo(holding) <= 0
                && folder.isLastIntact()) return;
        PrivateFiles.createFolder(root);
        VersionStep step = folder.record(signed, holding, index, clock.millis());
        budget.add(
                new HistoryLog(version.artifact(), List.of(step), List.of(), Map.of()),
                KeptFile.HOME,
                former.isEmpty() ? 0 : Retention.costOf(step));
    }

    /** Whether history lists all of this version, and its last version is intact. */
    public synchronized boolean hasWhole(ArtifactVersion version) throws IOException {
        HistoryFolder folder = folders.of(version.artifact());
        return folder.records().has(version.number(), version.tree(), VersionStep.Holding.WHOLE)
                && folder.isLastIntact();
    }

    /**
     * Makes a version the last one at the cost of its edits, if its parent is the last one now. Returns whether it has. The record survives
     * a kill, and becomes durable with the next kept file.
     */
    public synchronized boolean advance(ArtifactVersion version, TreeId parent, List<Edit> edits, Modes modes)
            throws IOException {
        HistoryFolder folder = folders.of(version.artifact());
        HistoryLog former = folder.records();
        if (!folder.canAdvanceFrom(parent)) return false;
        VersionStep step = new VersionStep(
                version.withoutCopyCount(),
                VersionStep.Holding.WHOLE,
                clock.millis(),
                0,
                parent,
                textsOf(edits, Edit::former));
        folder.advance(step, textsOf(edits, Edit::next), sharing(former, modes));
        budget.add(
                new HistoryLog(version.artifact(), List.of(step), List.of(), Map.of()),
                KeptFile.HOME,
                Retention.costOf(step));
        return true;
    }

    private static Map<String, String> textsOf(List<Edit> edits, Function<Edit, @Nullable PathEntry> side) {
        return Map.copyOf(
                edits.stream().collect(Collectors.toMap(Edit::path, edit -> EntryText.ofChange(side.apply(edit)))));
    }

    /** Most versions have the modes of the one before, which are then in memory once. */
    private static Modes sharing(HistoryLog former, Modes modes) {
        Modes last = former.lastModes();
        return last != null && last.equals(modes) ? last : modes;
    }

    /** Sets the modes of a recorded version. They become durable with the next record; a version that loses them is restored as private. */
    public synchronized void recordModes(ArtifactId artifact, long number, Modes modes) throws IOException {
        HistoryLog former = records(artifact);
        if (former.steps().isEmpty() || modes.equals(former.modes().get(number))) return;
        Map<Long, Modes> added = Map.of(number, sharing(former, modes));
        folders.of(artifact).append(new HistoryLog(artifact, List.of(), List.of(), added));
    }

    /** The same, but no path gets a permission that the version's record denies it. */
    public synchronized void restrictModes(ArtifactId artifact, long number, Modes modes) throws IOException {
        recordModes(artifact, number, modes.and(records(artifact).modes().getOrDefault(number, modes)));
    }

    /** Takes over durable files that are named by their content ids, and notes those that there was no room for. */
    synchronized void add(ArtifactId artifact, List<KeptFile> files, List<KeptFile> evicted, Collection<Path> staged)
            throws IOException {
        HistoryFolder folder = folders.of(artifact);
        PrivateFiles.createFolder(folder.path());
        long addedBytes = Retention.costOf(0) * (files.size() + evicted.size());
        for (Path file : staged) {
            Path target = folder.fileOf(file.getFileName().toString());
            if (!Files.exists(target)) addedBytes += Retention.costOf(Files.size(file)) - Retention.costOf(0);
            DurableFiles.renameUnsynced(file, target);
        }
        HistoryLog added =
                new HistoryLog(artifact, List.of(), KeptFileList.of(files), KeptFileList.of(evicted), Map.of(), null);
        folder.append(added);
        budget.add(added, KeptFile.HOME, addedBytes);
    }

    /** Records files that are about to be moved onto a shelf, and returns the subfolder for them. */
    synchronized Path addOnShelf(ArtifactId artifact, List<KeptFile> files, Shelves.Shelf shelf) throws IOException {
        HistoryFolder folder = folders.of(artifact);
        HistoryLog added = new HistoryLog(artifact, List.of(), files, Map.of());
        folder.append(added);
        // One of them may be there already, so that only a new count is right. It is cheap beside a large file.
        budget.add(added, shelf.name(), 0);
        budget.forgetCountAndExcess();
        return folder.on(shelf);
    }

    /** Removes the records of files that could not be moved onto a shelf. */
    void retract(ArtifactId artifact, List<KeptFile> files, Shelves.Shelf shelf) throws IOException {
        synchronized (this) {
            HistoryFolder folder = beginErasing(artifact);
            HistoryLog all = folder.records();
            Set<KeptFile> unwanted = Set.copyOf(files);
            KeptFileList rest = all.files()
                    .keeping(position -> !unwanted.contains(all.files().get(position)));
            folder.rewrite(all.keeping(_ -> true, rest, all.evicted()));
        }
        sweep(shelf);
    }

    long timeMillis() {
        return time.millis();
    }

    synchronized long clockMillis() throws IOException {
        return clock.millis();
    }

    /** Frees old files for copies into the home, and returns how many bytes its disk has for those. */
    long makeRoom(long wantedBytes) throws IOException {
        long headroomBytes = Math.min(HEADROOM_BYTES, DiskRoom.headroomBytes(root));
        Optional<RecentFiles> _ = giveWay(root, wantedBytes + headroomBytes, /* mayTakeRecent= */ false);
        return room.spareBytes(root) - headroomBytes;
    }

    /** Brings history back within its limit on the disk of a folder that has just got files. A failure only delays that. */
    void trim(Path folder) {
        try {
            originals.giveWay(0);
            HistoryDisk disk = HistoryDisk.of(folder, room);
            synchronized (this) {
                if (!budget.trim(disk, homeDisk())) return;
            }
            sweepShelvesOn(disk);
        } catch (IOException e) {
            log.warn("cannot thin out history: {}", e.toString());
        }
    }

    /** The same for the home's disk, after versions without files. */
    public void trim() {
        trim(root);
    }

    /**
     * Frees as much as a write to a folder lacks, if that makes it fit. The originals go first, and then the oldest files.
     *
     * @param mayTakeRecent whether the first and last states of the past day may go too
     * @return those states, if they may not go and the write needs their room; nothing is freed then
     */
    public Optional<RecentFiles> giveWay(Path folder, long neededBytes, boolean mayTakeRecent) {
        try {
            if (neededBytes <= 0 || !Files.isDirectory(root)) return Optional.empty();
            HistoryDisk disk = HistoryDisk.of(folder, room).less(neededBytes);
            if (!disk.isTight()) return Optional.empty();
            HistoryDisk freed = disk.less(disk.id() == homeDisk() ? -originals.usedBytes() : 0);
            synchronized (this) {
                if (budget.storedOn(freed, homeDisk()) + freed.spareBytes() < 0) return Optional.empty();
                Optional<RecentFiles> obstacle = budget.giveWay(freed, homeDisk(), mayTakeRecent);
                if (obstacle.isPresent()) return obstacle;
            }
            if (disk.id() == homeDisk()) originals.giveWay(neededBytes);
            sweepShelvesOn(disk);
            return Optional.empty();
        } catch (IOException e) {
            log.info("history cannot make room in {}: {}", folder, e.toString());
            return Optional.empty();
        }
    }

    /** The same without taking recent files. Returns whether the write fits. */
    public boolean tryMakeRoom(Path folder, long neededBytes) throws IOException {
        return giveWay(folder, neededBytes, /* mayTakeRecent= */ false).isEmpty()
                && room.spareBytes(folder) >= neededBytes;
    }

    public synchronized HistoryUsage usage() throws IOException {
        return budget.usage(budgetBytes());
    }

    /**
     * Thins hourly while records are added or a disk is short of room, and otherwise daily. Call it periodically from a thread that may block.
     *
     * @param isInUse whether an artifact has a working copy; the last version of any other is forgotten with its last file
     */
    public void maintain(Predicate<ArtifactId> isInUse) throws IOException {
        synchronized (this) {
            folders.unloadIfIdle();
            if (!budget.isLookDue()) return;
        }
        List<HistoryDisk> disks = new ArrayList<>(List.of(HistoryDisk.of(root, room)));
        for (Shelves.Shelf shelf : shelves.all()) {
            if (shelf.isPresent())
                disks.add(HistoryDisk.of(shelves.refresh(shelf).path(), room));
        }
        synchronized (this) {
            if (!budget.thinIfDue(disks, homeDisk(), artifact -> isOn() && isInUse.test(artifact))) return;
        }
        for (Shelves.Shelf shelf : shelves.all()) sweep(shelf);
        synchronized (this) {
            folders.unload();
        }
    }

    private void sweepShelvesOn(HistoryDisk disk) throws IOException {
        for (Shelves.Shelf shelf : shelves.all()) {
            if (shelf.disk() == disk.id()) sweep(shelf);
        }
    }

    private void sweep(Shelves.Shelf shelf) throws IOException {
        shelves.sweep(
                shelf,
                subfolder -> filesIn(subfolder).contentsOf(file -> shelf.name().equals(file.shelf())));
    }

    private synchronized KeptFileList filesIn(String folder) throws IOException {
        return folders.named(folder).records().files();
    }

    /** Erases an artifact's history durably, and returns whether it had any. A shelf whose disk is absent is swept when that is back. */
    public boolean erase(ArtifactId artifact) throws IOException {
        originals.erase(originals.folderOf(artifact));
        return erase(artifact, folder -> {
            if (!Files.exists(folder.path())) return false;
            folder.delete();
            DurableFiles.syncFolder(root);
            return true;
        });
    }

    /** The same for a version, and the files that no other version has. */
    public boolean erase(ArtifactId artifact, long number) throws IOException {
        return erase(artifact, folder -> {
            try (Timeline timeline = new Timeline(folder, List.of())) {
                HistoryLog kept = timeline.without(number);
                if (kept.equals(folder.records())) return false;
                folder.sweep(kept);
                folder.rewrite(kept);
                DurableFiles.syncFolder(folder.path());
                return true;
            }
        });
    }

    private interface Erasure {
        boolean applyTo(HistoryFolder folder) throws IOException;
    }

    /** Looks on all shelves, since one may have files of the artifact that no record names any more. */
    private boolean erase(ArtifactId artifact, Erasure erasure) throws IOException {
        HistoryFolder folder;
        boolean isErased;
        synchronized (this) {
            folder = beginErasing(artifact);
            isErased = erasure.applyTo(folder);
        }
        for (Shelves.Shelf shelf : shelves.all()) {
            if (Files.exists(folder.on(shelf))) sweep(shelf);
        }
        return isErased;
    }

    private synchronized HistoryFolder beginErasing(ArtifactId artifact) throws IOException {
        budget.forgetCountAndExcess();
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
