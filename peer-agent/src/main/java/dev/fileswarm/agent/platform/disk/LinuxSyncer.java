package dev.fileswarm.agent.platform.disk;

import dev.fileswarm.agent.platform.libc.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Adds {@code syncfs} and {@code sync_file_range} to the JDK's calls. */
final class LinuxSyncer implements Syncer {
    static final Syncer INSTANCE = new LinuxSyncer();

    /** On others, such as FUSE, 9p and SMB, {@code syncfs} may succeed without reaching the disk. */
    private static final Set<String> SYNCFS_TYPES =
            Set.of("btrfs", "ext2", "ext3", "ext4", "f2fs", "nfs", "nfs4", "overlay", "tmpfs", "xfs", "zfs");

    private static final String KERNEL_BEFORE_5_8 = "([0-4]\\.|5\\.[0-7](?![0-9])).*";

    private LinuxSyncer() {}

    @Override
    public Batch newBatch() {
        return new ImmediateBatch(this);
    }

    @Override
    public boolean syncFileSystem(Path folder) {
        return Native.syncfs(folder);
    }

    @Override
    public boolean isFileSystemSyncProof(Path folder) {
        try {
            return provesDurability(
                    System.getProperty("os.version", "0.0"),
                    Files.getFileStore(folder).type());
        } catch (IOException e) {
            return false; // the mount is not listed, as in a chroot
        }
    }

    /** Before Linux 5.8, {@code syncfs} does not report write errors. */
    static boolean provesDurability(String kernelVersion, String fileSystemType) {
        return SYNCFS_TYPES.contains(fileSystemType) && !kernelVersion.matches(KERNEL_BEFORE_5_8);
    }

    @Override
    public void startWriteback(Path file, long offset, long lengthBytes) throws IOException {
        SyncFileRange.start(file, offset, lengthBytes);
    }

    @Override
    public void awaitWriteback(Path file, long offset, long lengthBytes) throws IOException {
        SyncFileRange.await(file, offset, lengthBytes);
    }

    /** Linked on first use. Opens with {@code opendir}, since {@code open} is variadic and its flags vary by processor. */
    private static final class Native {
        private static final MethodHandle OPENDIR = Libc.link("opendir", ValueLayout.ADDRESS, ValueLayout.ADDRESS);
        private static final MethodHandle DIRFD = Libc.link("dirfd", ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
        private static final MethodHandle CLOSEDIR = Libc.link("closedir", ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
        private static final MethodHandle SYNCFS = Libc.link("syncfs", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);

        /** Returns whether the file system of the folder was synced. */
        static boolean syncfs(Path folder) {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment stream = (MemorySegment) OPENDIR.invokeExact(arena.allocateFrom(folder.toString()));
                if (stream.address() == 0) return false;
                int status = (int) SYNCFS.invokeExact((int) DIRFD.invokeExact(stream));
                return (int) CLOSEDIR.invokeExact(stream) == 0 && status == 0;
            } catch (Throwable e) {
                throw new IllegalStateException("syncfs(2) could not be called", e);
            }
        }
    }
}
