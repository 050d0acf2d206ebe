package dev.fileswarm.agent.platform.disk;

import java.io.Closeable;
import java.io.IOException;

/** An open file that, unlike a channel, no interrupt closes. The methods are those of {@link java.io.RandomAccessFile}. Not thread-safe. */
public interface SeekableFile extends Closeable {
    void seek(long position) throws IOException;

    int read(byte[] into, int offset, int length) throws IOException;

    void write(byte[] bytes) throws IOException;

    long length() throws IOException;

    /** Returns when the disk has all that was written. */
    void sync() throws IOException;
}
