package dev.fileswarm.agent.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.transfer.LoggedWarnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SupervisorTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final HandSetClock clock = new HandSetClock();
    private final List<Duration> delays = new ArrayList<>();
    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void aFailedLoopIsLoggedAndRestartedUntilItReturns() throws InterruptedException {
        try (LoggedWarnings log = new LoggedWarnings(FatalErrors.class)) {
            Supervisor.Loop loop = () -> {
                if (runs.incrementAndGet() == 1) throw new IllegalStateException();
                if (runs.get() == 2) throw new StackOverflowError();
            };

            Thread.ofVirtual()
                    .name("fails twice")
                    .start(() -> Supervisor.run(loop, clock, delays::add))
                    .join();

            assertThat(runs).hasValue(3);
            assertThat(log.about("fails twice")).hasSize(2);
        }
    }

    @Test
    void restartsSlowDownUntilARunLasts() {
        Supervisor.Loop loop = () -> {
            if (runs.incrementAndGet() == 9) clock.advance(Duration.ofMinutes(1));
            if (runs.get() < 10) throw new IllegalStateException();
        };

        Supervisor.run(loop, clock, delays::add);

        assertThat(delays.get(0).toMillis()).isBetween(250L, 500L);
        assertThat(delays.get(7).toSeconds()).isBetween(15L, 30L);
        assertThat(delays.get(8).toMillis()).isBetween(250L, 500L);
    }

    @Test
    void anInterruptEndsTheLoop() throws InterruptedException {
        Thread thread = Supervisor.start("sleeps", () -> Thread.sleep(Duration.ofDays(1)));

        thread.interrupt();

        assertThat(thread.join(TIMEOUT)).isTrue();
    }

    @Test
    void aLoopThatFailsWhileInterruptedIsNotRestarted() throws InterruptedException {
        Thread thread = Supervisor.start("stops", () -> {
            runs.incrementAndGet();
            Thread.currentThread().interrupt();
            throw new IllegalStateException();
        });

        assertThat(thread.join(TIMEOUT)).isTrue();
        assertThat(runs).hasValue(1);
    }
}
