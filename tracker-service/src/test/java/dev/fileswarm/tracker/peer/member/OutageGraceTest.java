package dev.fileswarm.tracker.peer.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OutageGraceTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final OutageGrace grace = new OutageGrace();

    private boolean isActiveAfterResponseAt(long seconds) {
        Instant now = START.plusSeconds(seconds);
        grace.storeResponded(now);
        return grace.isActive(now);
    }

    @Test
    void gaps_of_up_to_a_heartbeat_interval_are_no_outage() {
        assertThat(isActiveAfterResponseAt(0)).isFalse();
        assertThat(isActiveAfterResponseAt(10)).isFalse();
        assertThat(isActiveAfterResponseAt(20)).isFalse();
    }

    @Test
    void the_period_lasts_one_lease_from_the_first_response_after_an_outage() {
        grace.storeResponded(START);

        for (int second = 11; second < 41; second++)
            assertThat(isActiveAfterResponseAt(second)).as("second %d", second).isTrue();
        assertThat(isActiveAfterResponseAt(41)).isFalse();
    }

    @Test
    void a_peer_that_was_not_seen_since_the_start_is_excused_for_one_lease() {
        Instant before = START.minusSeconds(60);
        for (int second = 0; second <= 30; second += 10) grace.storeResponded(START.plusSeconds(second));

        assertThat(grace.excuses(before, START.plusSeconds(29))).isTrue();
        assertThat(grace.excuses(START.plusSeconds(1), START.plusSeconds(29)))
                .as("signed out since")
                .isFalse();
        assertThat(grace.excuses(before, START.plusSeconds(30))).isFalse();
    }

    @Test
    void a_peer_is_excused_after_an_outage_even_before_the_sweeper_has_noticed_its_end() {
        grace.storeResponded(START);
        Instant back = START.plusSeconds(100);

        assertThat(grace.excuses(START.plusSeconds(1), back)).isTrue();
        grace.storeResponded(back);
        assertThat(grace.excuses(START.plusSeconds(1), back.plusSeconds(5))).isTrue();
    }

    @Test
    void a_peer_is_excused_if_the_caller_read_its_clock_just_before_the_recovery() {
        grace.storeResponded(START);
        Instant back = START.plusSeconds(100);
        grace.storeResponded(back);

        assertThat(grace.excuses(START.plusSeconds(1), back.minusMillis(1))).isTrue();
        assertThat(grace.excuses(START.plusSeconds(1), back.minusSeconds(60)))
                .as("a clock that was set back")
                .isFalse();
    }

    @Test
    void a_second_outage_restarts_the_period() {
        grace.storeResponded(START);
        grace.storeResponded(START.plusSeconds(20));
        grace.storeResponded(START.plusSeconds(40));

        assertThat(grace.isActive(START.plusSeconds(69))).isTrue();
        assertThat(grace.isActive(START.plusSeconds(70))).isFalse();
    }

    @Test
    void a_clock_that_is_corrected_after_a_jump_ends_the_period() {
        grace.storeResponded(START);
        grace.storeResponded(START.plus(Duration.ofDays(365)));

        assertThat(isActiveAfterResponseAt(2)).isFalse();
    }
}
