package dev.fileswarm.agent.platform.win32;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for a file that another program has open. A virus scanner or the search index holds each new file for a moment. */
public final class Retries {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofMillis(100);

    private Duration waited = Duration.ZERO;

    /** Pauses, a little longer each time. Returns false once the time is used up, or if the thread is interrupted. */
    public boolean pause() {
        if (waited.compareTo(LIMIT) >= 0 || Thread.currentThread().isInterrupted()) return false;
        Duration pause = waited.compareTo(MAX_PAUSE) < 0 ? waited.plusMillis(1) : MAX_PAUSE;
        LockSupport.parkNanos(pause.toNanos());
        waited = waited.plus(pause);
        return true;
    }
}
