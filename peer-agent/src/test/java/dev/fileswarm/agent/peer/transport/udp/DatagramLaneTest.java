package dev.fileswarm.agent.peer.transport.udp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.LaneListener;
import dev.fileswarm.agent.peer.transport.Lanes;
import dev.fileswarm.agent.peer.transport.Traffic;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the thread that all lanes share sees of one. */
class DatagramLaneTest {
    private static final long SECOND = 1_000_000_000L;

    private String whyEnded;

    @Test
    void a_fault_in_one_lane_ends_it_and_does_not_reach_the_thread_of_all() {
        Iterator<Long> tooFewNumbers = List.of(0L, 0L).iterator(); // the second packet needs another
        DatagramLane lane = new DatagramLane(
                null,
                new Association(VirtualTransfer.address(1), tooFewNumbers::next, 0),
                new Keys(new byte[Lanes.MATERIAL_BYTES], true),
                new PeerAddress("10.0.0.1", 4_000, 4_000),
                new Listener(),
                DatagramSettings.standard(),
                new MemoryBudget(0),
                new Traffic(Clock.system()));
        byte[] datagram = new byte[MtuSearch.MAX_BYTES];
        assertThat(lane.next(datagram, 0)).isPositive();
        assertThat(lane.tell()).isFalse();

        assertThat(lane.next(datagram, SECOND)).isZero();
        assertThat(lane.tell()).isTrue();
        assertThat(whyEnded).isEqualTo(EndReason.FAULT.toString());
    }

    private final class Listener implements LaneListener {
        @Override
        public void heard() {}

        @Override
        public void opened() {}

        @Override
        public void ended(String why) {
            whyEnded = why;
        }

        @Override
        public void wornOut() {}
    }
}
