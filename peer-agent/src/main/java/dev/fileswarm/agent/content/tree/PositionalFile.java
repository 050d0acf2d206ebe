package dev.fileswarm.agent.content.tree;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.AccessMode;
import java.nio.file.Path;

/**
 * A file that several threads read and write by position. It is not a {@code FileChannel}, because an interrupt of any one
 * thread would close a channel for all of them.
 */
final class PositionalFile implements Closeable {
    @GuardedBy("this")
    private final RandomAccessFile file;

    private PositionalFile(RandomAccessFile file) {
        this.file = file;
    }

    static PositionalFile openReadOnly(Path path) throws IOException {
        // Fails with the typed exceptions of java.nio.file, such as NoSuchFileException.
        path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
        return new PositionalFile(new RandomAccessFile(path.toFile(), "r"));
    }

    /** Opens a file for reading and writing, creating it if it is missing. */
    static PositionalFile open(Path path) throws IOException {
        return new PositionalFile(new RandomAccessFile(path.toFile(), "rw"));
    }

    /** Fills the array as far as the file reaches, and returns the number of bytes read. */
    synchronized int read(long position, byte[] into) throws IOException {
        file.seek(position);
        int done = 0;
        while (done < into.length) {
            int count = file.read(into, done, into.length - done);
            if (count < 0) break;
            done += count;
        }
        return done;
    }

    synchronized void write(long position, byte[] bytes) throws IOException {
        file.seek(position);
        file.write(bytes);
    }

    synchronized long sizeBytes() throws IOException {
        return file.length();
    }

    synchronized void sync() throws IOException {
        file.getFD().sync();
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
