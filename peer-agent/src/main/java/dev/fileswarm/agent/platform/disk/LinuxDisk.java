package dev.fileswarm.agent.platform.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.fileswarm.agent.platform.libc.Libc;
import dev.fileswarm.agent.platform.libc.Renameat2;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Each native call is in a class of its own, which is linked on first use. */
final class LinuxDisk implements Disk {
    static final Disk INSTANCE = new LinuxDisk();

    private static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";
    private static final Set<String> LOCAL_TYPES = Set.of("btrfs", "ext4", "f2fs", "overlay", "tmpfs", "xfs", "zfs");

    /** Btrfs, F2FS and ZFS may compress in the page cache, and tmpfs is nothing else. */
    private static final Set<String> DIRECT_TYPES = Set.of("ext4", "overlay", "xfs");

    /** PATH_MAX without the terminator. */
    private static final int MAX_PATH_BYTES = 4095;

    private LinuxDisk() {}

    @Override
    public NavigableMap<Long, Long> holesOf(Path file, long minBytes) {
        return file.getFileSystem().equals(FileSystems.getDefault())
                ? HoleSearch.holesOf(file, minBytes)
                : new TreeMap<>();
    }

    @Override
    public boolean tryClone(Path original, Path copy) throws IOException {
        if (Clones.tryClone(original, copy)) return true;
        Files.deleteIfExists(copy);
        return false;
    }

    @Override
    public boolean tryExchange(Path one, Path other) {
        return Renameat2.exchange(one.toString(), other.toString());
    }

    @Override
    public void renameToFreeName(Path from, Path to) throws IOException {
        if (!Renameat2.withoutReplacing(from.toString(), to.toString())) PosixDisk.INSTANCE.renameToFreeName(from, to);
    }

    @Override
    public void evict(Path file, long offset, long lengthBytes) {
        PageCache.evict(file, offset, lengthBytes);
    }

    @Override
    public void prefetch(Path file, long offset, long lengthBytes) {
        PageCache.prefetch(file, offset, lengthBytes);
    }

    @Override
    public boolean hasDirectWrites(Path file) {
        return hasType(file, DIRECT_TYPES);
    }

    @Override
    public FileChannel openDirect(Path file) throws IOException {
        return DirectFiles.open(file);
    }

    @Override
    public long freeInodes(Path existing) {
        return Statvfs.freeInodes(existing);
    }

    @Override
    public boolean isLocal(Path folder) {
        return hasType(folder, LOCAL_TYPES);
    }

    private static boolean hasType(Path path, Set<String> types) {
        try {
            return types.contains(Files.getFileStore(path).type());
        } catch (IOException e) {
            return false; // the mount is not listed, as in a chroot
        }
    }

    @Override
    public String bootId() {
        try {
            return Files.readString(Path.of(BOOT_ID), StandardCharsets.US_ASCII).strip();
        } catch (IOException e) {
            return PosixDisk.INSTANCE.bootId();
        }
    }

    @Override
    public int maxPathBytes() {
        return MAX_PATH_BYTES;
    }

    private static final class Statvfs {
        /** Positions in {@code struct statvfs}, whose fields have 64 bits. */
        private static final int F_FILES = 5;

        private static final int F_FAVAIL = 7;
        private static final int MAX_FIELDS = 32;

        private static final MethodHandle STATVFS = Libc.link("statvfs", JAVA_INT, ADDRESS, ADDRESS);

        static long freeInodes(Path existing) {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment fields = arena.allocate(JAVA_LONG, MAX_FIELDS);
                int status = (int) STATVFS.invokeExact(arena.allocateFrom(existing.toString()), fields);
                long free = fields.getAtIndex(JAVA_LONG, F_FAVAIL);
                boolean isKnown = status == 0 && fields.getAtIndex(JAVA_LONG, F_FILES) > 0 && free >= 0;
                return isKnown ? free : Long.MAX_VALUE;
            } catch (Throwable e) {
                throw new IllegalStateException("statvfs(3) could not be called", e);
            }
        }
    }
}
