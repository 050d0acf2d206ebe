package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class DialPaceTest {
    private static final long MILLI = 1_000_000L;

    private final DialPace pace = new DialPace(new Random(1), 0);

    @Test
    void several_are_dialled_at_once_where_nobody_is_full() {
        assertThat(pace.atOnce(0)).isEqualTo(8);
    }

    @Test
    void who_has_no_link_goes_on_at_once_with_a_few() {
        pace.full(0, 0);

        assertThat(pace.atOnce(0)).isEqualTo(2);
    }

    @Test
    void the_more_links_the_longer_it_waits() {
        pace.full(4, 0);
        assertThat(pace.atOnce(199 * MILLI)).isZero();
        assertThat(pace.atOnce(600 * MILLI)).isEqualTo(2);

        pace.full(20, 1_000 * MILLI);
        assertThat(pace.atOnce(1_999 * MILLI)).isZero();
        assertThat(pace.atOnce(4_000 * MILLI)).isEqualTo(2);
    }

    @Test
    void it_waits_for_a_few_seconds_at_most() {
        pace.full(1_000, 0);

        assertThat(pace.atOnce(4_500 * MILLI)).isEqualTo(2);
    }
}
