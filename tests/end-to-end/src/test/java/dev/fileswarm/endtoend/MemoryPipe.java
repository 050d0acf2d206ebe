package dev.fileswarm.endtoend;

import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/** An unbounded pipe. Unlike the JDK's, it survives the end or interruption of a thread that has written to it. */
final class MemoryPipe extends OutputStream {
    private final Queue<ByteBuffer> unread = new ArrayDeque<>();
    private boolean isClosed;

    private final InputStream source = new InputStream() {
        @Override
        public int read() throws InterruptedIOException {
            byte[] one = new byte[1];
            return take(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws InterruptedIOException {
            return length == 0 ? 0 : take(bytes, offset, length);
        }
    };

    /** The end that reads. */
    InputStream source() {
        return source;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (length > 0) unread.add(ByteBuffer.wrap(Arrays.copyOfRange(bytes, offset, offset + length)));
        notifyAll();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    private synchronized int take(byte[] bytes, int offset, int length) throws InterruptedIOException {
        try {
            while (unread.isEmpty() && !isClosed) wait();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        ByteBuffer first = unread.peek();
        if (first == null) return -1;
        int count = Math.min(length, first.remaining());
        first.get(bytes, offset, count);
        if (!first.hasRemaining()) unread.remove();
        return count;
    }
}
