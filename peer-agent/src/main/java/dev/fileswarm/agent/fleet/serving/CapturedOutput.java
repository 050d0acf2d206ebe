package dev.fileswarm.agent.fleet.serving;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.fleet.hook.OutputTail;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Copies a command's output, and remembers its end in bounded memory. Thread-safe. */
final class CapturedOutput {
    private static final int READ_BYTES = 8 << 10;

    /** A descendant may keep the pipe open after the command has exited. */
    private static final Duration END_TIMEOUT = Duration.ofMillis(250);

    private final List<Thread> copiers = new CopyOnWriteArrayList<>();

    @GuardedBy("this")
    private final byte[] ring = new byte[OutputTail.BYTES];

    @GuardedBy("this")
    private long totalBytes;

    /** Copies until the input ends, and closes both streams. Reading a pipe would block the carrier of a virtual thread. */
    void copy(InputStream from, OutputStream to) {
        copiers.add(Thread.ofPlatform().daemon().name("copy output").start(() -> {
            try (from;
                    to) {
                byte[] buffer = new byte[READ_BYTES];
                for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                    remember(buffer, count);
                    to.write(buffer, 0, count);
                }
            } catch (IOException e) {
                // the pipe has ended with its process
            }
        }));
    }

    private synchronized void remember(byte[] bytes, int count) {
        int position = (int) (totalBytes % ring.length);
        int beforeWrap = Math.min(count, ring.length - position);
        System.arraycopy(bytes, 0, ring, position, beforeWrap);
        System.arraycopy(bytes, beforeWrap, ring, 0, count - beforeWrap);
        totalBytes += count;
    }

    /** Waits briefly for the rest of the output of a command that has ended. */
    void awaitEnd() throws InterruptedException {
        for (Thread copier : copiers) copier.join(END_TIMEOUT);
    }

    /** The last lines, with secrets masked. */
    synchronized String tail() {
        int position = (int) (totalBytes % ring.length);
        ByteArrayOutputStream last = new ByteArrayOutputStream();
        if (totalBytes >= ring.length) last.write(ring, position, ring.length - position);
        last.write(ring, 0, position);
        return OutputTail.of(last.toByteArray(), /* isCut= */ totalBytes > ring.length);
    }
}
