package dev.fileswarm.agent.sync.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives an MVStore a file that any thread may read. An interrupt fails the calls of its own thread, whereas an ordinary channel would
 * close for all threads. H2 creates the instances by reflection.
 */
@NullMarked
public final class SteadyPath extends FilePathWrapper {
    private static final String SCHEME = "steady";

    static {
        FilePath.register(new SteadyPath());
    }

    /** The name under which a store opens a file in this way. */
    static String nameOf(Path file) {
        return SCHEME + ":" + file;
    }

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        return new Channel(new RandomAccessFile(getBase().toString(), mode));
    }

    /** The store uses only buffers on the heap. */
    private static final class Channel extends FileBaseDefault {
        private final RandomAccessFile file;

        Channel(RandomAccessFile file) {
            this.file = file;
        }

        @Override
        public synchronized int read(ByteBuffer into, long position) throws IOException {
            seek(position);
            int count = file.read(into.array(), into.arrayOffset() + into.position(), into.remaining());
            if (count > 0) into.position(into.position() + count);
            return count;
        }

        @Override
        public synchronized int write(ByteBuffer bytes, long position) throws IOException {
            int count = bytes.remaining();
            seek(position);
            file.write(bytes.array(), bytes.arrayOffset() + bytes.position(), count);
            bytes.position(bytes.limit());
            return count;
        }

        private void seek(long position) throws IOException {
            if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("the thread is interrupted");
            file.seek(position);
        }

        @Override
        public long size() throws IOException {
            return file.length();
        }

        @Override
        protected void implTruncate(long sizeBytes) throws IOException {
            if (sizeBytes < file.length()) file.setLength(sizeBytes);
        }

        @Override
        public void force(boolean metadataToo) throws IOException {
            file.getFD().sync();
        }

        @Override
        public @Nullable FileLock tryLock(long position, long sizeBytes, boolean isShared) throws IOException {
            return file.getChannel().tryLock(position, sizeBytes, isShared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
