package dev.fileswarm.agent.peer.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AskLimitTest {
    private static final long SECOND = 1_000_000_000L;

    private final AskLimit limit = new AskLimit();

    @BeforeEach
    void bookASecond() {
        limit.bytesPerSecond(1_000);
        limit.book(1_000, 0);
    }

    @Test
    void what_was_booked_takes_no_time_again_when_it_comes() {
        limit.came(1_000, 0);

        assertThat(limit.book(0, 0)).isEqualTo(SECOND);
    }

    @Test
    void what_comes_besides_holds_up_the_next_request() {
        limit.came(1_500, 0);

        assertThat(limit.book(0, 0)).isEqualTo(SECOND + SECOND / 2);
    }

    @Test
    void what_is_unbooked_frees_its_time_unless_it_comes_nevertheless() {
        limit.unbook(500);
        assertThat(limit.book(0, 0)).isEqualTo(SECOND / 2);

        limit.came(1_000, 0);
        assertThat(limit.book(0, 0)).isEqualTo(SECOND);
    }

    @Test
    void what_comes_freely_delays_nothing_and_is_expected_no_more() {
        limit.cameFreely(5_000);
        limit.came(1_000, 0);

        assertThat(limit.book(0, 0)).isEqualTo(2 * SECOND);
    }

    @Test
    void another_limit_voids_what_was_booked() {
        limit.bytesPerSecond(500);

        assertThat(limit.book(500, 0)).isEqualTo(SECOND);
    }
}
