package dev.fileswarm.agent.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.time.HandSetClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TrafficTest {
    @Test
    void a_limit_is_overdrawn_until_what_came_beyond_it_has_had_its_time() {
        HandSetClock clock = new HandSetClock();
        Traffic.Flow down = new Traffic(clock).down();
        down.count(1_000_000);
        assertThat(down.isOverdrawn()).isFalse();

        down.limitBytesPerSecond(20_000);
        down.count(200_000);
        clock.advance(Duration.ofSeconds(9));
        assertThat(down.isOverdrawn()).isTrue();

        clock.advance(Duration.ofSeconds(1));
        assertThat(down.isOverdrawn()).isFalse();
    }
}
