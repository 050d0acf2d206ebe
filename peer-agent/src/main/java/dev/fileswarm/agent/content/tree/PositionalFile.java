package dev.fileswarm.agent.content.tree;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.disk.SeekableFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessMode;
import java.nio.file.Path;

/**
 * A file that several threads read and write by position. It is not a {@code FileChannel}, because an interrupt of any one
 * thread would close a channel for all of them.
 */
final class PositionalFile implements Closeable {
    private static final int READ_AHEAD_BYTES = 32 * 1024;
    private static final long UNKNOWN = -1;

    @GuardedBy("this")
    private final SeekableFile file;

    /** The file's pointer, which saves a seek when one access follows another. */
    @GuardedBy("this")
    private long pointer;

    @GuardedBy("this")
    private ByteBuffer ahead = ByteBuffer.allocate(0);

    @GuardedBy("this")
    private long aheadPosition;

    private PositionalFile(SeekableFile file) {
        this.file = file;
    }

    static PositionalFile openReadOnly(Path path) throws IOException {
        // Fails with the typed exceptions of java.nio.file, such as NoSuchFileException.
        path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
        return new PositionalFile(Disk.current().open(path, /* isWritable= */ false));
    }

    /** Opens a file for reading and writing, creating it if it is missing. */
    static PositionalFile open(Path path) throws IOException {
        return new PositionalFile(Disk.current().open(path, /* isWritable= */ true));
    }

    /** Fills the array as far as the file reaches, and returns the number of bytes read. */
    synchronized int read(long position, byte[] into) throws IOException {
        seek(position);
        int done = 0;
        while (done < into.length) {
            int count = file.read(into, done, into.length - done);
            if (count < 0) break;
            done += count;
        }
        pointer = position + done;
        return done;
    }

    /** The same through a buffer, for many small reads in roughly ascending order. It may miss the writes of other instances. */
    synchronized int readBuffered(long position, byte[] into) throws IOException {
        if (position < aheadPosition || position + into.length > aheadPosition + ahead.limit()) {
            boolean isNearby = position > 0 && Math.abs(position - pointer) < READ_AHEAD_BYTES;
            if (!isNearby || into.length > READ_AHEAD_BYTES / 2) return read(position, into);
            if (ahead.capacity() == 0) ahead = ByteBuffer.allocate(READ_AHEAD_BYTES);
            aheadPosition = position;
            ahead.limit(0); // in case the read fails
            ahead.limit(read(position, ahead.array()));
        }
        int offset = (int) (position - aheadPosition);
        int count = Math.min(into.length, ahead.limit() - offset);
        ahead.get(offset, into, 0, count);
        return count;
    }

    synchronized void write(long position, byte[] bytes) throws IOException {
        seek(position);
        ahead.limit(0);
        file.write(bytes);
        pointer = position + bytes.length;
    }

    @GuardedBy("this")
    private void seek(long position) throws IOException {
        boolean isThere = pointer == position;
        pointer = UNKNOWN; // until the access has succeeded
        if (!isThere) file.seek(position);
    }

    synchronized long sizeBytes() throws IOException {
        return file.length();
    }

    synchronized void sync() throws IOException {
        file.sync();
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
