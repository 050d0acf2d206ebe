package dev.fileswarm.agent.platform.disk;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.fileswarm.agent.platform.win32.Dlls;
import dev.fileswarm.agent.platform.win32.FileHandle;
import dev.fileswarm.agent.platform.win32.Retries;
import dev.fileswarm.agent.platform.win32.Win32;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Copes with the files that programs have open, and with locks that Windows enforces. */
final class WindowsDisk extends PosixDisk {
    static final Disk INSTANCE = new WindowsDisk(Dlls.SYSTEM);

    /** The limit is in UTF-16 units, and no character has more of those than it has bytes in UTF-8. */
    private static final int MAX_PATH_BYTES = 32_000;

    private static final int DISPOSITION_INFO_EX = 21;
    private static final int DELETE_AS_POSIX_EVEN_IF_READ_ONLY = 0x1 | 0x2 | 0x10;
    private static final int FSCTL_SET_SPARSE = 0x9_00c4;
    private static final int NO_ATTRIBUTES = -1;
    private static final int READ_ONLY = 0x1;
    private static final int SPARSE = 0x200;

    private final Dlls dlls;

    WindowsDisk(Dlls dlls) {
        this.dlls = dlls;
    }

    /** Windows itself refuses the JDK's move if the name is taken. */
    @Override
    public void renameToFreeName(Path from, Path to) throws IOException {
        retryWhileOpen(() -> Files.move(from, to));
    }

    @Override
    public boolean tryClone(Path original, Path copy) {
        return false;
    }

    @Override
    public int maxPathBytes() {
        return MAX_PATH_BYTES;
    }

    /** Windows denies access to an open target, and the JDK has no type for a sharing violation. */
    @Override
    public void retryWhileOpen(Change change) throws IOException {
        for (Retries retries = new Retries(); ; ) {
            try {
                change.run();
                return;
            } catch (FileSystemException e) {
                boolean mayBeOpen = e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
                if (!mayBeOpen || !retries.pause()) throw e;
            }
        }
    }

    /** A folder can be read-only too. Explorer marks each one so that has a view or an icon of its own. */
    @Override
    public void evenIfReadOnly(Path path, Change change) throws IOException {
        try {
            change.run();
        } catch (AccessDeniedException denied) {
            int attributes = attributesOf(path);
            if ((attributes & READ_ONLY) == 0 || !setAttributes(path, attributes & ~READ_ONLY)) throw denied;
            try {
                change.run();
            } catch (IOException e) {
                setAttributes(path, attributes);
                throw e;
            }
        }
    }

    /** Returns none for a missing path. */
    private int attributesOf(Path path) {
        int attributes = (int) dlls.call("GetFileAttributesW", path).value();
        return attributes == NO_ATTRIBUTES ? 0 : attributes;
    }

    private boolean setAttributes(Path path, int attributes) {
        return (int) dlls.call("SetFileAttributesW", path, attributes).value() != 0;
    }

    @Override
    public void delete(Path path) throws IOException {
        retryWhileOpen(() -> {
            if (!tryUnlink(path)) evenIfReadOnly(path, () -> Files.deleteIfExists(path));
        });
    }

    /** Removes the name at once, even of an open file. Other volumes than NTFS keep it, and so its folder, until the file is closed. */
    private boolean tryUnlink(Path path) {
        try (Win32 windows = new Win32(dlls);
                FileHandle open = FileHandle.open(windows, path, FileHandle.DELETE, LinkOption.NOFOLLOW_LINKS)) {
            MemorySegment flags = windows.allocate(Integer.BYTES);
            flags.set(JAVA_INT, 0, DELETE_AS_POSIX_EVEN_IF_READ_ONLY);
            return windows.succeeds(
                    "SetFileInformationByHandle", open.value(), DISPOSITION_INFO_EX, flags, flags.byteSize());
        } catch (IOException e) {
            return false;
        }
    }

    /** Otherwise a write far into the file would wait until Windows has filled the gap with zeros. */
    @Override
    public void makeSparse(Path file) {
        try (Win32 windows = new Win32(dlls);
                FileHandle open = FileHandle.open(windows, file, FileHandle.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            windows.call(
                    "DeviceIoControl", open.value(), FSCTL_SET_SPARSE, 0, 0, 0, 0, windows.allocate(Integer.BYTES), 0);
        } catch (IOException e) {
            // the next write reports what is wrong with the file
        }
    }

    /** Windows mounts no ISO or VHDX image that is sparse. Clearing the mark allocates the holes, so it may find the disk full. */
    @Override
    public void makeDense(Path file) throws IOException {
        if ((attributesOf(file) & SPARSE) == 0) return;
        retryWhileOpen(() -> {
            try (Win32 windows = new Win32(dlls);
                    FileHandle open = FileHandle.open(windows, file, FileHandle.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                MemorySegment isSparse = windows.allocate(1);
                MemorySegment returned = windows.allocate(Integer.BYTES);
                windows.require(
                        file, "DeviceIoControl", open.value(), FSCTL_SET_SPARSE, isSparse, 1, 0, 0, returned, 0);
            }
        });
    }

    @Override
    public SeekableFile open(Path file, boolean isWritable) throws IOException {
        return new WindowsFile(file, isWritable);
    }

    @Override
    public long lockStart() {
        return Long.MAX_VALUE - 1;
    }

    @Override
    public long allocatedBytes(Path path) {
        try (Stream<Path> paths = Files.walk(path)) {
            return paths.filter(Files::isRegularFile)
                    .mapToLong(WindowsDisk::allocatedTo)
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    private static long allocatedTo(Path file) {
        try (Win32 windows = new Win32()) {
            MemorySegment high = windows.allocate(Integer.BYTES);
            int low = (int) windows.call("GetCompressedFileSizeW", file, high);
            if (low == -1 && windows.lastError() != 0) return 0;
            return ((long) high.get(JAVA_INT, 0) << Integer.SIZE) | Integer.toUnsignedLong(low);
        }
    }
}
