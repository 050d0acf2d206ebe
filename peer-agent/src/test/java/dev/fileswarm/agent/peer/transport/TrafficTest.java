package dev.fileswarm.agent.peer.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.HandSetClock;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficTest {
    private final HandSetClock clock = new HandSetClock();
    private final Traffic.Inflow down = new Traffic(clock).down();

    @ParameterizedTest
    @ValueSource(longs = {RateLimit.OFF, 10_000_000})
    void who_waits_for_a_low_limit_goes_on_when_that_is_changed(long bytesPerSecond) throws Exception {
        down.limitBytesPerSecond(20_000);
        down.count(2_000_000);
        FutureTask<Void> turn = new FutureTask<>(() -> {
            down.awaitTurn();
            return null;
        });
        Thread reader = Thread.ofVirtual().start(turn);
        await().until(() -> LockSupport.getBlocker(reader) == down);

        down.limitBytesPerSecond(bytesPerSecond);

        assertThat(turn).succeedsWithin(Duration.ofSeconds(20)); // though the clock stands still
    }

    @Test
    void what_was_under_way_when_a_limit_came_holds_nothing_up() {
        down.count(1_000_000);

        down.limitBytesPerSecond(20_000);
        down.count(10_000_000);

        assertThat(down.isOverdrawn()).isFalse();
        assertThat(down.book(20_000, clock.nanos()) - clock.nanos()).isEqualTo(1_000_000_000L);
        clock.advance(Duration.ofSeconds(3));
        down.count(200_000);
        assertThat(down.isOverdrawn()).isTrue();
    }

    @Test
    void a_limit_is_overdrawn_until_what_came_beyond_it_has_had_its_time() {
        down.count(1_000_000);
        assertThat(down.isOverdrawn()).isFalse();

        clock.advance(Duration.ofMinutes(1));
        down.limitBytesPerSecond(20_000);
        down.count(200_000);
        clock.advance(Duration.ofSeconds(9));
        assertThat(down.isOverdrawn()).isTrue();

        clock.advance(Duration.ofSeconds(1));
        assertThat(down.isOverdrawn()).isFalse();
    }
}
