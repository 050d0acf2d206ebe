package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.service.history.HistoryUsage;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts what history takes on each disk, decides when to thin it, and deletes what {@link Retention} does not keep. It touches no shelf,
 * so its caller sweeps those afterwards. Not thread-safe.
 */
final class HistoryBudget {
    /** The records of versions and of evicted files outlast the files, up to a twentieth of the budget and this size. */
    private static final long MAX_RECORD_BYTES = 16 << 20;

    private static final long UNKNOWN_DISK = Long.MIN_VALUE;

    private final HistoryFolders folders;
    private final Shelves shelves;
    private final HistorySize size;
    private final InstantSource time;
    private final HistoryClock clock;
    private final Supplier<List<Pin>> pins;

    /** Null until it is needed. */
    private @Nullable Count count;

    /** By disk, what the last thinning had to leave beyond the limit. It does not make the next save thin again. */
    private final Map<Long, Long> excessBytes = new HashMap<>();

    /** The paths that have been recorded since the last thinning. */
    private long addedPaths;

    private long lastLookMillis;

    /** The sum of all logs, so that a save need not go through them. */
    private static final class Count {
        final Map<String, Long> bytesByPlace;
        long files;
        long oldestMillis = Long.MAX_VALUE;

        Count(Map<String, Long> bytesByPlace) {
            this.bytesByPlace = bytesByPlace;
        }

        void add(HistoryLog records) {
            files += records.files().size() + records.evicted().size();
            for (KeptFile file : records.files()) oldestMillis = Math.min(oldestMillis, file.timeMillis());
        }
    }

    HistoryBudget(
            HistoryFolders folders,
            Shelves shelves,
            HistorySize size,
            InstantSource time,
            HistoryClock clock,
            Supplier<List<Pin>> pins) {
        this.folders = folders;
        this.shelves = shelves;
        this.size = size;
        this.time = time;
        this.clock = clock;
        this.pins = pins;
    }

    private Count count() throws IOException {
        if (count == null) {
            List<HistoryLog> all = HistoryFolders.recordsOf(folders.all());
            count = new Count(new Retention(all, Set.of(), Set.of(), 0).bytesByPlace());
            all.forEach(count::add);
        }
        return count;
    }

    /** Counts new records, which take some bytes in one {@linkplain KeptFile#place place}. */
    void add(HistoryLog records, String place, long bytes) {
        addedPaths += records.files().size() + records.evicted().size();
        for (VersionStep step : records.steps()) addedPaths += step.undo().size();
        if (count == null) return;
        count.bytesByPlace.merge(place, bytes, Long::sum);
        count.add(records);
    }

    private void forgetCount() {
        count = null;
    }

    /** Call this when records are removed in another way than by thinning. */
    void forgetCountAndExcess() {
        forgetCount();
        excessBytes.clear();
    }

    HistoryUsage usage(long budgetBytes) throws IOException {
        Count all = count();
        List<HistoryUsage.Elsewhere> elsewhere = new ArrayList<>();
        for (Shelves.Shelf shelf : shelves.all()) {
            Long bytes = all.bytesByPlace.get(shelf.name());
            if (bytes != null)
                elsewhere.add(new HistoryUsage.Elsewhere(shelf.path().toString(), bytes));
        }
        return new HistoryUsage(
                all.bytesByPlace.values().stream().mapToLong(Long::longValue).sum(),
                budgetBytes,
                all.oldestMillis == Long.MAX_VALUE ? null : Instant.ofEpochMilli(all.oldestMillis),
                elsewhere);
    }

    /** Finds the disk of a place. */
    private ToLongFunction<String> disks(long homeDisk) throws IOException {
        Map<String, Long> byPlace = new HashMap<>(Map.of(KeptFile.HOME, homeDisk));
        for (Shelves.Shelf shelf : shelves.all()) byPlace.put(shelf.name(), shelf.disk());
        return place -> byPlace.getOrDefault(place, UNKNOWN_DISK);
    }

    long storedOn(HistoryDisk disk, long homeDisk) throws IOException {
        ToLongFunction<String> diskOf = disks(homeDisk);
        return count().bytesByPlace.entrySet().stream()
                .filter(place -> diskOf.applyAsLong(place.getKey()) == disk.id())
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Thins if a disk has more than it may, and returns whether it had. */
    boolean trim(HistoryDisk disk, long homeDisk) throws IOException {
        boolean isDue = exceeds(disk, storedOn(disk, homeDisk))
                || count().files > Retention.MAX_FILES * 11L / 10
                || addedPaths > Retention.MAX_FILES / 2;
        if (isDue) thin(retention(), List.of(disk), homeDisk, Long.MAX_VALUE);
        return isDue;
    }

    /**
     * Frees what a write lacks. Frees nothing if all of history would not be enough, or if the result names the files in the way.
     *
     * @param disk as it would be after the write
     */
    Optional<RecentFiles> giveWay(HistoryDisk disk, long homeDisk, boolean mayTakeRecent) throws IOException {
        long storedBytes = storedOn(disk, homeDisk);
        long availableBytes = storedBytes + disk.spareBytes();
        if (availableBytes < 0 || (disk.spareBytes() >= 0 && !exceeds(disk, storedBytes))) return Optional.empty();
        Retention retention = retention();
        Retention.Protected held = retention.protectedOn(disk.id(), disks(homeDisk));
        if (held.pinnedBytes() > availableBytes) return Optional.empty();
        boolean needsRecent = held.pinnedBytes() + held.recentBytes() > availableBytes;
        if (needsRecent && !mayTakeRecent) return Optional.of(new RecentFiles(held.recentPaths(), held.recentBytes()));
        thin(retention, List.of(disk), homeDisk, needsRecent ? availableBytes : Long.MAX_VALUE);
        return Optional.empty();
    }

    /** Whether an hour has passed since the disks were last looked at. */
    boolean isLookDue() {
        return Files.isDirectory(folders.root())
                && Math.min(millisSinceThinning(), Math.abs(time.millis() - lastLookMillis)) >= Retention.HOUR_MILLIS;
    }

    /** See {@link HistoryStore#maintain}. Returns whether it has thinned. */
    boolean thinIfDue(List<HistoryDisk> disks, long homeDisk, Predicate<ArtifactId> isInUse) throws IOException {
        lastLookMillis = time.millis();
        if (millisSinceThinning() < Retention.DAY_MILLIS
                && addedPaths == 0
                && excessBytes.isEmpty()
                && disks.stream().noneMatch(HistoryDisk::isTight)) return false;
        thin(retention(), disks, homeDisk, Long.MAX_VALUE);
        for (HistoryFolder folder : folders.all()) {
            HistoryLog records = folder.records();
            if (records.files().isEmpty()
                    && records.evicted().isEmpty()
                    && records.steps().size() <= 1
                    && (records.artifact() == null || !isInUse.test(records.artifact()))) folder.delete();
        }
        Files.setLastModifiedTime(Files.write(mark(), new byte[0]), FileTime.from(time.instant()));
        return true;
    }

    private Path mark() {
        return folders.root().resolve("thinned");
    }

    private long millisSinceThinning() {
        return Math.abs(time.millis() - mark().toFile().lastModified());
    }

    private boolean exceeds(HistoryDisk disk, long storedBytes) {
        return storedBytes - excessBytes.getOrDefault(disk.id(), 0L) > allowedOn(disk, storedBytes);
    }

    private long allowedOn(HistoryDisk disk, long storedBytes) {
        return Math.min(size.onDiskOf(disk.totalBytes()), disk.roomBytes(storedBytes));
    }

    private Retention retention() throws IOException {
        Set<Reference> pinnedVersions = new HashSet<>();
        Set<String> pinnedContents = new HashSet<>();
        for (Pin pin : Set.copyOf(pins.get())) {
            pinnedVersions.add(pin.version().reference());
            try (Timeline timeline = new Timeline(folders.of(pin.artifact()), List.of())) {
                pinnedContents.addAll(timeline.keptContentsOf(pin));
            }
        }
        return new Retention(HistoryFolders.recordsOf(folders.all()), pinnedVersions, pinnedContents, clock.millis());
    }

    /** Thins all disks by age, and the given ones by size too. */
    private void thin(Retention retention, List<HistoryDisk> disks, long homeDisk, long recentBytes)
            throws IOException {
        Map<Long, Retention.Limit> limits = new HashMap<>();
        Map<Long, Long> allowedBytes = new HashMap<>();
        for (HistoryDisk disk : disks) {
            long storedBytes = storedOn(disk, homeDisk);
            long budgetBytes = size.onDiskOf(disk.totalBytes());
            allowedBytes.put(disk.id(), allowedOn(disk, storedBytes));
            limits.put(
                    disk.id(),
                    new Retention.Limit(
                            targetOf(budgetBytes, storedBytes),
                            targetOf(disk.roomBytes(storedBytes), storedBytes),
                            recentBytes,
                            Math.min(MAX_RECORD_BYTES, budgetBytes / 20)));
        }
        List<HistoryFolder> all = folders.all();
        Retention.Result kept = retention.apply(
                disks(homeDisk),
                disk -> size.isOn() ? limits.getOrDefault(disk, Retention.Limit.NONE) : Retention.Limit.ZERO);
        allowedBytes.forEach((disk, allowed) -> {
            long beyondBytes = kept.bytesByDisk().getOrDefault(disk, 0L) - allowed;
            if (beyondBytes > 0) excessBytes.put(disk, beyondBytes + allowed / 10);
            else excessBytes.remove(disk);
        });
        forgetCount();
        // The files go first, since a full disk has no room for a new log.
        for (int position = 0; position < all.size(); position++)
            all.get(position).sweep(kept.logs().get(position));
        for (int position = 0; position < all.size(); position++)
            all.get(position).rewrite(kept.logs().get(position));
        addedPaths = 0;
    }

    /** A tenth more is freed than a limit demands, so that not every save has to thin. */
    private static long targetOf(long limitBytes, long storedBytes) {
        return storedBytes <= limitBytes ? limitBytes : limitBytes - limitBytes / 10;
    }
}
