package dev.fileswarm.agent.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimeSpentTest {
    @Test
    void what_goes_on_side_by_side_adds_up_whether_it_has_ended_or_not() {
        HandSetClock clock = new HandSetClock();
        TimeSpent spent = new TimeSpent(clock);

        spent.begin();
        clock.advance(Duration.ofSeconds(1));
        spent.begin();
        clock.advance(Duration.ofSeconds(2));
        assertThat(Duration.ofNanos(spent.nanos())).hasSeconds(3 + 2);

        spent.end();
        clock.advance(Duration.ofSeconds(4));
        spent.end();
        clock.advance(Duration.ofSeconds(8));
        assertThat(Duration.ofNanos(spent.nanos())).hasSeconds(3 + 6);
    }
}
