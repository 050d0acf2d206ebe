package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.fileswarm.agent.peer.transfer.Datagrams;
import org.junit.jupiter.api.Test;

class LinkMeterTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long RTT_NANOS = 50_000_000;

    private long nowNanos;
    private long workedNanos;
    private long received;
    private long missed;
    private LinkMeter meter = new LinkMeter(Datagrams.NONE, nowNanos);

    @Test
    void loss_that_begins_late_shows_as_it_is() {
        pass(600, 1_000, 0);
        pass(15, 900, 100);

        assertThat(meter.gauge().lossShare()).isCloseTo(0.1, within(0.005));
        assertThat(meter.gauge().rttSeconds()).isEqualTo(0.05);
    }

    @Test
    void loss_that_has_ended_is_forgotten() {
        pass(600, 900, 100);
        pass(15, 1_000, 0);

        assertThat(meter.gauge().lossShare()).isLessThan(0.005);
    }

    @Test
    void what_an_earlier_download_lost_does_not_count() {
        pass(60, 900, 100);
        meter = new LinkMeter(lane(), nowNanos);
        pass(1, 1_000, 0);

        assertThat(meter.gauge().lossShare()).isZero();
    }

    @Test
    void another_lane_counts_from_its_own_beginning() {
        pass(600, 1_000, 0);
        received = 0;
        pass(15, 900, 100);

        assertThat(meter.gauge().lossShare()).isCloseTo(0.1, within(0.005));
    }

    @Test
    void few_packets_tell_of_no_loss() {
        pass(15, 2, 1);

        assertThat(meter.gauge()).isEqualTo(LinkGauge.NONE);
    }

    @Test
    void a_disk_that_hangs_soon_has_all_of_the_time() {
        pass(600, 0, 0);
        for (int second = 0; second < 10; second++) {
            workedNanos += SECOND;
            pass(1, 0, 0);
        }

        assertThat(meter.gauge().waitingShare()).isBetween(0.9, 1.0);
    }

    private void pass(int seconds, int receivedEach, int missedEach) {
        for (int second = 0; second < seconds; second++) {
            received += receivedEach;
            missed += missedEach;
            nowNanos += SECOND;
            meter.sample(workedNanos, lane(), nowNanos);
        }
    }

    private Datagrams lane() {
        return new Datagrams(received, missed, RTT_NANOS);
    }
}
