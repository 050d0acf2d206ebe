package dev.fileswarm.tracker.store;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Holds back a sweep through a whole collection. Nobody waits for what it finds, and at full speed it would take one of the store's
 * processors from those who do wait, for seconds.
 */
@Component
public class SweepPace {
    /** Some fifty times what a step through several hundred documents takes. */
    private static final Duration REST = Duration.ofMillis(250);

    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Waits between two steps.
     *
     * @return whether to go on: false, at once, when the tracker is stopping
     */
    public boolean rest() {
        try {
            return !closed.await(REST.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @EventListener(ContextClosedEvent.class)
    void close() {
        closed.countDown();
    }
}
