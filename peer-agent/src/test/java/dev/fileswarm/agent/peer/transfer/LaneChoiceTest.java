package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class LaneChoiceTest {
    private static final long MILLI = 1_000_000L;

    private final LaneChoice choice = new LaneChoice();
    private long nowNanos;
    private OptionalLong leastRttNanos = OptionalLong.empty();

    private void comes(boolean onLane, int bytesPerMilli, int millis) {
        for (int i = 0; i < millis; i += 10) {
            nowNanos += 10 * MILLI;
            if (choice.came(onLane, 10 * bytesPerMilli, nowNanos)) choice.isAsLongAs(leastRttNanos);
        }
    }

    @Test
    void a_transfer_that_is_over_within_three_seconds_never_asks_for_a_lane() {
        comes(false, 100, 2_900);
        assertThat(choice.wantsLane()).isFalse();
        comes(false, 100, 200);
        assertThat(choice.wantsLane()).isTrue();
    }

    @Test
    void the_pause_between_two_downloads_does_not_make_tcp_seem_slow() {
        comes(false, 100, 2_000);
        nowNanos += 60_000 * MILLI;
        choice.resumed(nowNanos);
        comes(false, 100, 1_200);

        comes(true, 50, 3_200);

        assertThat(choice.wantsLane()).isFalse();
    }

    @Test
    void a_lane_that_is_faster_is_kept() {
        comes(false, 100, 3_200);
        choice.saw(50 * MILLI);
        comes(true, 150, 10_000);
        assertThat(choice.wantsLane()).isTrue();
    }

    @Test
    void a_lane_that_brings_hardly_more_is_not() {
        comes(false, 100, 3_200);
        choice.saw(50 * MILLI);
        comes(true, 105, 2_900);
        assertThat(choice.wantsLane()).isTrue();
        comes(true, 105, 200);
        assertThat(choice.wantsLane()).isFalse();
    }

    @Test
    void what_still_comes_over_tcp_while_the_lane_is_tried_does_not_count() {
        comes(false, 100, 3_200);
        choice.saw(50 * MILLI);
        for (int i = 0; i < 500; i++) {
            comes(true, 150, 10);
            comes(false, 1_000, 10);
        }
        assertThat(choice.wantsLane()).as("75 a millisecond").isFalse();
    }

    @Test
    void where_tcp_is_as_fast_as_a_lane_can_be_none_is_tried() {
        comes(false, 70_000, 3_200);
        assertThat(choice.wantsLane()).isFalse();
    }

    @Test
    void on_a_short_link_none_is_tried() {
        leastRttNanos = OptionalLong.of(MILLI / 10);
        comes(false, 100, 10_000);
        assertThat(choice.wantsLane()).isFalse();
    }

    @Test
    void none_is_tried_before_it_is_known_how_long_the_link_is() {
        while (!choice.came(false, 1_000, nowNanos)) nowNanos += 10 * MILLI;
        assertThat(choice.wantsLane()).isFalse();
        assertThat(choice.came(false, 1_000, nowNanos + 1)).as("asks once").isFalse();
        choice.isAsLongAs(OptionalLong.of(50 * MILLI));
        assertThat(choice.wantsLane()).isTrue();
    }

    @Test
    void a_link_that_only_seemed_long_goes_back_to_tcp() {
        comes(false, 100, 3_200);
        choice.saw(20 * MILLI);
        comes(true, 150, 10_000);
        assertThat(choice.wantsLane()).isTrue();
        choice.saw(MILLI);
        assertThat(choice.wantsLane()).isFalse();
    }

    @Test
    void without_a_lane_it_is_tcp() {
        comes(false, 100, 3_200);
        assertThat(choice.wantsLane()).isTrue();
        choice.lost();
        assertThat(choice.wantsLane()).isFalse();
    }
}
