package dev.fileswarm.tracker.limit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.apache.coyote.ActionCode;
import org.apache.coyote.Request;
import org.apache.tomcat.util.net.ApplicationBufferHandler;

/**
 * What is still to come of a request that was answered before it was read to its end. Whoever is sending it may go on for a
 * moment: to hang up on him at once would take the answer from him. Tomcat alone would go on reading for as long as anything comes.
 */
final class UnreadBody implements ApplicationBufferHandler {
    private static final Duration SILENCE = Duration.ofSeconds(1);
    private static final long MOST_NANOS = Duration.ofSeconds(5).toNanos();

    /** The largest body that a route takes, since it can be refused at its first element. */
    private static final long MOST_BYTES = 16 << 20;

    private ByteBuffer dropped;

    /** Lets it in, or ends the connection where that takes too long. */
    static void drop(Request request, Turn turn) {
        if (request.isFinished()) return;
        turn.waitNoLongerThan(SILENCE);
        if (!new UnreadBody().comesToItsEnd(request)) request.action(ActionCode.DISABLE_SWALLOW_INPUT, null);
    }

    private boolean comesToItsEnd(Request request) {
        long startNanos = System.nanoTime();
        long most = request.getBytesRead() + MOST_BYTES;
        try {
            while (System.nanoTime() - startNanos < MOST_NANOS && request.getBytesRead() < most) {
                if (request.doRead(this) < 0) return true;
            }
        } catch (IOException e) {
            // Gone, silent, or no body as HTTP has them.
        }
        return false;
    }

    @Override
    public void setByteBuffer(ByteBuffer buffer) {
        dropped = buffer;
    }

    @Override
    public ByteBuffer getByteBuffer() {
        return dropped;
    }

    @Override
    public void expand(int size) {}
}
