package dev.fileswarm.agent.service.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.transfer.Carried;
import dev.fileswarm.agent.peer.transport.LaneFigures;
import org.junit.jupiter.api.Test;

class TransportsTest {
    private static Transports over(long packets, long lost) {
        LaneFigures lane = new LaneFigures(50_000_000, 50_000_000, 0, 0, packets - lost, lost, 0);
        return Transports.of(new Carried(0, 2, lane.lossShare(), lane.rttNanos(), 0));
    }

    @Test
    void the_loss_of_a_handful_of_packets_says_nothing_and_is_not_told() {
        assertThat(over(19, 1).udpQuality()).isEqualTo("(round trip 50 ms)");
        assertThat(over(19, 1).udpLossPercent()).isNull();
        assertThat(over(1_000, 1).udpQuality()).isEqualTo("(loss 0.1 %, round trip 50 ms)");
    }
}
