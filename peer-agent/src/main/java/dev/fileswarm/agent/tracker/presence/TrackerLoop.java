package dev.fileswarm.agent.tracker.presence;

import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.agent.base.time.Supervisor;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a call to the tracker on a thread of its own: periodically, when woken, and with backoff after failures. Thread-safe. */
@NullMarked
public final class TrackerLoop {
    private static final Logger log = LoggerFactory.getLogger(TrackerLoop.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));
    private static final Duration INTERRUPT_INTERVAL = Duration.ofMillis(500);

    /** One round of the loop. */
    public interface Round {
        void run() throws IOException, InterruptedException;
    }

    private final Semaphore wakeUps;
    private final Thread thread;

    public TrackerLoop(String name, Duration period, Semaphore wakeUps, Round round) {
        this.wakeUps = wakeUps;
        this.thread = Supervisor.unstarted(name, () -> run(period, round));
    }

    /** Starts the loop, unless it has been started. */
    public synchronized void start() {
        if (thread.getState() == Thread.State.NEW) thread.start();
    }

    /** Asks for a round at once. Never blocks. */
    public void wake() {
        wakeUps.release();
    }

    private void run(Duration period, Round round) throws InterruptedException {
        int retries = 0;
        while (true) {
            wakeUps.drainPermits();
            boolean hasSucceeded = attempt(round);
            Duration pause = hasSucceeded ? period : BACKOFF.delay(retries);
            retries = hasSucceeded ? 0 : retries + 1;
            var _ = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private static boolean attempt(Round round) throws InterruptedException {
        try {
            round.run();
            return true;
        } catch (IOException e) {
            log.info("{} failed: {}", Thread.currentThread().getName(), e.getMessage());
            return false;
        }
    }

    /** Ends the loop. The interrupt is repeated, since an HTTP call may consume it. */
    public void stop() throws InterruptedException {
        while (thread.isAlive()) {
            thread.interrupt();
            var _ = thread.join(INTERRUPT_INTERVAL);
        }
    }
}
