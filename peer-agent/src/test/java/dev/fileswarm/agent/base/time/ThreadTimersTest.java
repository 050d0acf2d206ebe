package dev.fileswarm.agent.base.time;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThreadTimersTest {
    @Test
    void aPeriodicTaskRunsAgainAfterAnError() {
        AtomicInteger runs = new AtomicInteger();
        try (Timers timers = Timers.start("failing timers")) {
            timers.every(Duration.ofMillis(1), () -> {
                if (runs.incrementAndGet() == 1) throw new StackOverflowError();
            });

            await().until(() -> runs.get() > 1);
        }
    }
}
