package dev.fileswarm.agent.content.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.platform.files.FileInspector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how much may be written to a disk. No other class asks the operating system for free space. Thread-safe.
 *
 * <p>An agent has one instance, which keeps the setting {@code reserved-space} free on every disk. A download {@linkplain #claim claims}
 * the bytes that it has yet to write, and is refused if they do not fit beside the reserved space and the other claims. Without the
 * setting, claims are not counted. Caches, history's copies and guests' uploads take only what is {@linkplain #spareBytes spare} after that.
 * Each cache keeps its own size limit and evicts by itself. The static methods ignore the setting, and serve reports and the writers
 * that it does not limit, such as snapshots and imports.
 *
 * <p>An answer is a measurement and allocates nothing. Other programs use the same disks, so every writer must still expect a full disk.
 * A file system that reports no sizes, as some FUSE file systems do, has room for everything. Every path must exist. Measuring is cheap
 * enough for each save and each chunk, because it does not use {@link Files#getFileStore}, which reads the mount table.
 */
@NullMarked
public final class DiskRoom {
    /** The part of the reserved space that a readers' cache may use, so that it can still read ahead. */
    public static final long WORKING_BYTES = 32L << 20;

    private static final long MAX_HEADROOM_BYTES = 1L << 30;

    /** More than any disk has, and small enough that callers can add to it. */
    private static final long UNLIMITED_BYTES = Long.MAX_VALUE / 2;

    /** Counts against later writers until it is closed. */
    public interface Claim extends AutoCloseable {
        @Override
        void close();
    }

    /** Has the device, because one disk can have several mounts. */
    private record Download(long device, LongSupplier missingBytes) {}

    private final long reservedBytes;
    private final double reservedPercent;

    @GuardedBy("this")
    private final List<Download> running = new ArrayList<>();

    /** Reserves a number of bytes plus a percentage of each disk. */
    public DiskRoom(long reservedBytes, double reservedPercent) {
        this.reservedBytes = reservedBytes;
        this.reservedPercent = reservedPercent;
    }

    public static DiskRoom withoutReserve() {
        return new DiskRoom(0, 0);
    }

    /** The room that a file takes on a disk with the usual blocks of 4 KiB. */
    public static long footprintOf(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, 4_096) * 4_096;
    }

    /**
     * Admits a download into a folder, or fails as a full disk does.
     *
     * @param missingBytes what the download has yet to write; other threads call it too, while they hold their own locks
     */
    public synchronized Claim claim(Path folder, LongSupplier missingBytes) throws IOException {
        if (!hasReserve()) return () -> {};
        long neededBytes = missingBytes.getAsLong();
        if (!admits(folder, neededBytes)) throw refusal(folder, neededBytes);
        Download download = new Download(FileInspector.current().diskOf(folder), missingBytes);
        running.add(download);
        return () -> release(download);
    }

    /** Waits for other threads' calls of the download's supplier, so that the download may close its file afterwards. */
    private synchronized void release(Download download) {
        running.remove(download);
    }

    /** Whether a claim of this size would be admitted now. */
    public boolean admits(Path folder, long neededBytes) throws IOException {
        return !hasReserve() || neededBytes <= 0 || neededBytes <= spareBytes(folder);
    }

    /** Returns the free space beyond the reserved space and the claims, which may be negative. */
    public long spareBytes(Path folder) throws IOException {
        long totalBytes = totalBytes(folder);
        return totalBytes == 0 ? UNLIMITED_BYTES : freeBytes(folder) - reservedOf(totalBytes) - claimedBytes(folder);
    }

    /**
     * Returns how large a cache may be that readers depend on. It leaves the {@linkplain #headroomBytes headroom} free beyond the
     * reserved space, but may have {@link #WORKING_BYTES} as long as the disk itself has room for them.
     *
     * @param storedBytes how much of the disk the cache takes now
     */
    public long cacheLimit(Path folder, long storedBytes) throws IOException {
        long limitBytes = lessHeadroom(storedBytes + spareBytes(folder), headroomBytes(folder));
        if (limitBytes >= WORKING_BYTES) return limitBytes;
        return Math.min(WORKING_BYTES, lessHeadroom(storedBytes + freeBytes(folder), headroomBytes(folder)));
    }

    /** On a disk that other data has nearly filled, a cache still gets half of the rest. */
    public static long lessHeadroom(long availableBytes, long headroomBytes) {
        return availableBytes - Math.min(headroomBytes, availableBytes / 2);
    }

    /** Returns what caches leave free for other writers: a tenth of the disk, and at most 1 GiB. */
    public static long headroomBytes(Path path) throws IOException {
        return Math.min(MAX_HEADROOM_BYTES, totalBytes(path) / 10);
    }

    /** Returns the space that this user may fill, including the reserved space; 0 if the file system does not tell. */
    public static long freeBytes(Path path) {
        return path.toFile().getUsableSpace();
    }

    public static boolean fits(Path path, long neededBytes) throws IOException {
        return totalBytes(path) == 0 || neededBytes <= freeBytes(path);
    }

    /** Also counts the blocks that the file system keeps for root. */
    public static boolean fitsForRoot(Path path, long neededBytes) throws IOException {
        return totalBytes(path) == 0 || neededBytes <= path.toFile().getFreeSpace();
    }

    /** Fails as a full disk does, unless the bytes {@linkplain #fits fit}. */
    public static void require(Path folder, long neededBytes) throws IOException {
        if (fits(folder, neededBytes)) return;
        throw new StoreException(
                StoreException.Kind.DISK_FULL,
                folder,
                shortage(folder, neededBytes),
                "free some space, or choose another folder");
    }

    /** Returns 0 if the file system does not tell. */
    public static long totalBytes(Path path) throws IOException {
        long totalBytes = path.toFile().getTotalSpace();
        // File also answers 0 for a path that it cannot reach. This call then throws the reason.
        if (totalBytes == 0) Files.readAttributes(path, BasicFileAttributes.class);
        return totalBytes;
    }

    private boolean hasReserve() {
        return reservedBytes > 0 || reservedPercent > 0;
    }

    private long reservedOf(long totalBytes) {
        return reservedBytes + (long) (totalBytes * reservedPercent / 100);
    }

    private synchronized long claimedBytes(Path folder) throws IOException {
        if (running.isEmpty()) return 0;
        long device = FileInspector.current().diskOf(folder);
        return running.stream()
                .filter(download -> download.device() == device)
                .mapToLong(download -> Math.max(0, download.missingBytes().getAsLong()))
                .sum();
    }

    private StoreException refusal(Path folder, long neededBytes) throws IOException {
        long claimedBytes = claimedBytes(folder);
        return new StoreException(
                StoreException.Kind.DISK_FULL,
                folder,
                "%s, and %s must stay free%s"
                        .formatted(
                                shortage(folder, neededBytes),
                                PlainFiles.size(reservedOf(totalBytes(folder))),
                                claimedBytes == 0
                                        ? ""
                                        : " after other downloads have written " + PlainFiles.size(claimedBytes)),
                "free some space, or lower the setting reserved-space");
    }

    private static String shortage(Path folder, long neededBytes) {
        return "not enough space in %s: %s needed, %s free"
                .formatted(folder, PlainFiles.size(neededBytes), PlainFiles.size(freeBytes(folder)));
    }
}
