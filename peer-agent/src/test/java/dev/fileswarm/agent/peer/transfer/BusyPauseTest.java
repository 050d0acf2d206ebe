package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BusyPauseTest {
    private static final long MILLI = 1_000_000L;
    private static final int LEAST = 250;

    private final BusyPause pause = new BusyPause(Duration.ofMillis(LEAST), 0);
    private long nowNanos;

    /** @param asking how many want a slot all the time, each as often as it may, where twenty get free in a second */
    private int refusedIn(int seconds, int asking) {
        int count = 0;
        double free = 0;
        double asks = 0;
        for (int i = 0; i < 100 * seconds; i++) {
            nowNanos += 10 * MILLI;
            free = Math.min(8, free + 0.2);
            for (asks += 10.0 * asking / pause.millis(); asks >= 1; asks--) {
                if (free >= 1) {
                    free--;
                    pause.served(nowNanos);
                } else {
                    count++;
                    pause.refused(nowNanos);
                }
            }
        }
        return count;
    }

    @Test
    void where_many_want_what_few_are_given_they_ask_less_often() {
        refusedIn(10, 40);

        assertThat(pause.millis()).isGreaterThan(2 * LEAST);
        // forty that ask four times a second, and twenty that are served
        assertThat(refusedIn(10, 40)).isLessThan(10 * (4 * 40 - 20) / 2);
    }

    @Test
    void nobody_waits_longer_than_for_a_second_however_many_ask() {
        refusedIn(60, 1_000);

        assertThat(pause.millis()).isEqualTo(BusyPause.MOST * LEAST);
    }

    @Test
    void where_few_are_refused_they_may_ask_soon() {
        refusedIn(10, 6);

        assertThat(pause.millis()).isEqualTo(LEAST);
    }

    @Test
    void it_is_short_again_when_fewer_ask() {
        refusedIn(10, 100);
        refusedIn(10, 2);

        assertThat(pause.millis()).isEqualTo(LEAST);
    }

    @Test
    void it_is_short_again_after_a_time_without_any_request() {
        refusedIn(10, 100);
        nowNanos += Duration.ofSeconds(5).toNanos();
        pause.served(nowNanos);

        assertThat(pause.millis()).isEqualTo(LEAST);
    }
}
