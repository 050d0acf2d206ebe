package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class UploadSlotsTest {
    private static final long MILLI = 1_000_000L;
    private static final int ASKING = 100;

    private int links = ASKING;
    private final UploadSlots slots = new UploadSlots(200, () -> links, new BusyPause(Duration.ofMillis(250), 0), 0);
    private long nowNanos;
    private int served;

    /** A hundred ask all the time. @param lineRate of this peer, bytes a second @param receiverRate of each of the others */
    private void serve(double lineRate, double receiverRate, int millis) {
        for (int i = 0; i < millis; i += 10) {
            nowNanos += 10 * MILLI;
            while (served < ASKING && slots.enter(nowNanos)) served++;
            if (served > slots.size()) {
                slots.leave();
                served--;
            }
            slots.sent((long) (Math.min(lineRate, served * receiverRate) / 100), nowNanos);
        }
    }

    @Test
    void in_a_small_swarm_nobody_is_refused_until_it_grows() {
        links = UploadSlots.SMALL_SWARM;
        for (int i = 0; i < links; i++) assertThat(slots.enter(0)).isTrue();

        links++;
        slots.leave();

        assertThat(slots.enter(0)).isFalse();
    }

    @Test
    void a_line_that_a_few_fill_is_shared_by_few() {
        int most = 0;
        long sum = 0;
        for (int i = 0; i < 600; i++) {
            serve(10e6, 20e6, 100);
            most = Math.max(most, served);
            sum += served;
        }
        assertThat(most).isLessThanOrEqualTo(12);
        assertThat(sum / 600.0).isLessThan(UploadSlots.FEW + 1);
    }

    @Test
    void as_many_are_served_as_make_a_fast_line_bring_more() {
        serve(100e6, 1.5e6, 10_000);
        assertThat(served * 1.5e6).isGreaterThan(85e6);
    }

    @Test
    void it_goes_back_to_few_when_those_who_ask_now_are_fast() {
        serve(100e6, 1.5e6, 10_000);
        serve(100e6, 50e6, 30_000);
        assertThat(served).isLessThanOrEqualTo(12);
    }

    @Test
    void where_nobody_is_refused_nothing_is_tried() {
        for (int i = 0; i < 5; i++) slots.enter(0);
        for (int i = 0; i < 1_000; i++) slots.sent(i * 1_000, i * 10 * MILLI);
        assertThat(slots.size()).isEqualTo(UploadSlots.FEW);
    }

    @Test
    void who_is_served_gives_way_after_a_while_if_others_ask() {
        long later = 10_000 * MILLI;
        for (int i = 0; i < UploadSlots.FEW; i++) slots.enter(0);
        assertThat(slots.mayGoOn(0, later)).isTrue();
        assertThat(slots.enter(later)).isFalse();
        assertThat(slots.mayGoOn(0, later + MILLI)).isFalse();
        assertThat(slots.mayGoOn(later - 1_000 * MILLI, later + MILLI)).isTrue();
        assertThat(slots.mayGoOn(0, later + 2_000 * MILLI)).isTrue();
    }
}
