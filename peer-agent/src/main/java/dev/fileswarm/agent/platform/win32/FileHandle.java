package dev.fileswarm.agent.platform.win32;

import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** A file or a folder that is open for calls to Windows. Close it once. */
public record FileHandle(Dlls dlls, long value) implements AutoCloseable {
    /** This access conflicts with no other program's. */
    public static final int READ_ATTRIBUTES = 0x80;

    public static final int READ = 0x8000_0000;
    public static final int WRITE = 0x4000_0000;
    public static final int DELETE = 0x1_0000;

    private static final int SHARE_ALL = 7;
    private static final int SHARE_WRITE = 2;
    private static final int OPEN_EXISTING = 3;
    private static final int OPEN_ALWAYS = 4;
    /** Needed to open a folder. */
    private static final int BACKUP_SEMANTICS = 0x0200_0000;

    private static final int OPEN_REPARSE_POINT = 0x0020_0000;
    private static final long INVALID = -1;

    /** Other programs may read, write, rename and delete the file meanwhile. */
    public static FileHandle open(Win32 windows, Path path, int access, LinkOption... options)
            throws FileSystemException {
        return create(
                windows, path, access, OPEN_EXISTING, BACKUP_SEMANTICS | (options.length > 0 ? OPEN_REPARSE_POINT : 0));
    }

    /** The same for reading and writing a file that may be missing. */
    public static FileHandle openOrCreate(Win32 windows, Path file) throws FileSystemException {
        return create(windows, file, READ | WRITE, OPEN_ALWAYS, 0);
    }

    private static FileHandle create(Win32 windows, Path path, int access, int disposition, int flags)
            throws FileSystemException {
        long value = windows.call("CreateFileW", path, access, SHARE_ALL, 0, disposition, flags, 0);
        if (value == INVALID) throw windows.failure(path, windows.lastError());
        return new FileHandle(windows.dlls(), value);
    }

    /** Whether an open handle forbids this access, or writes although that is not allowed. Opens the file for an instant. */
    public static boolean conflicts(Path file, int access, boolean allowsWriters) {
        try (Win32 windows = new Win32()) {
            int sharing = allowsWriters ? SHARE_ALL : SHARE_ALL & ~SHARE_WRITE;
            long value = windows.call("CreateFileW", file, access, sharing, 0, OPEN_EXISTING, OPEN_REPARSE_POINT, 0);
            if (value == INVALID) return windows.lastError() == Win32.ERROR_SHARING_VIOLATION;
            windows.call("CloseHandle", value);
            return false;
        }
    }

    @Override
    public void close() {
        dlls.call("CloseHandle", value);
    }
}
