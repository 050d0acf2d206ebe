package dev.fileswarm.agent.platform.disk;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.fileswarm.agent.platform.win32.FileHandle;
import dev.fileswarm.agent.platform.win32.Win32;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A {@link java.io.RandomAccessFile} would keep every program from renaming or deleting the file, under any of its names. */
final class WindowsFile implements SeekableFile {
    private static final int FROM_START = 0;

    private final Path path;
    private @Nullable FileHandle handle;

    WindowsFile(Path path, boolean isWritable) throws IOException {
        this.path = path;
        try (Win32 windows = new Win32()) {
            this.handle = isWritable
                    ? FileHandle.openOrCreate(windows, path)
                    : FileHandle.open(windows, path, FileHandle.READ);
        }
    }

    /** Windows gives the number of a closed handle to the next file. */
    private long handle() throws IOException {
        if (handle == null) throw new ClosedChannelException();
        return handle.value();
    }

    @Override
    public void seek(long position) throws IOException {
        try (Win32 windows = new Win32()) {
            windows.require(path, "SetFilePointerEx", handle(), position, 0, FROM_START);
        }
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try (Win32 windows = new Win32()) {
            MemorySegment bytes = windows.allocate(length);
            MemorySegment done = windows.allocate(Integer.BYTES);
            windows.require(path, "ReadFile", handle(), bytes, length, done, 0);
            int count = done.get(JAVA_INT, 0);
            MemorySegment.copy(bytes, JAVA_BYTE, 0, into, offset, count);
            return count == 0 && length > 0 ? -1 : count;
        }
    }

    /** A write to a disk is complete unless it fails. */
    @Override
    public void write(byte[] bytes) throws IOException {
        try (Win32 windows = new Win32()) {
            MemorySegment copy = windows.allocate(bytes.length).copyFrom(MemorySegment.ofArray(bytes));
            windows.require(path, "WriteFile", handle(), copy, bytes.length, windows.allocate(Integer.BYTES), 0);
        }
    }

    @Override
    public long length() throws IOException {
        try (Win32 windows = new Win32()) {
            MemorySegment size = windows.allocate(Long.BYTES);
            windows.require(path, "GetFileSizeEx", handle(), size);
            return size.get(JAVA_LONG, 0);
        }
    }

    @Override
    public void sync() throws IOException {
        try (Win32 windows = new Win32()) {
            windows.require(path, "FlushFileBuffers", handle());
        }
    }

    @Override
    public void close() {
        if (handle != null) handle.close();
        handle = null;
    }
}
