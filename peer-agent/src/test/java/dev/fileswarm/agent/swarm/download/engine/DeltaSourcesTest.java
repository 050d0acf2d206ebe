package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A download in virtual time from one holder with the base and one without. Either alone would take 10 s. */
class DeltaSourcesTest {
    private static final long MIB = VirtualSwarm.MIB;
    private static final long SIZE_BYTES = 200 * MIB;

    private final VirtualSwarm swarm = new VirtualSwarm(ChunkLayout.standard(SIZE_BYTES), 1);
    private final ScriptedPeer whole = swarm.holder("whole", 20 * MIB, 1);
    private final ScriptedPeer deltas = swarm.holder("deltas", 20 * MIB, 1);

    @BeforeEach
    void giveBase() {
        deltas.hasBase = true;
    }

    private double downloadSeconds() {
        SimulatedDownload download = swarm.download();
        swarm.runToEnd(download, 60);
        assertThat(download.end).isInstanceOf(DownloadEnd.Finished.class);
        return download.endNanos / 1e9;
    }

    @Test
    void the_holder_with_the_base_sends_nearly_everything_even_at_two_thirds_of_the_rate() {
        whole.bytesPerSecond = 112 * MIB;
        deltas.bytesPerSecond = 75 * MIB;

        assertThat(downloadSeconds()).isLessThan(3);
        assertThat(whole.sentBytes).isLessThan(SIZE_BYTES / 40);
    }

    @Test
    void all_holders_with_the_base_are_used() {
        swarm.holder("far", 20 * MIB, 50).hasBase = true;

        assertThat(downloadSeconds()).isLessThan(6);
        assertThat(whole.sentBytes).isLessThan(SIZE_BYTES / 40);
    }

    @Test
    void a_holder_at_under_half_the_rate_is_not_preferred() {
        deltas.bytesPerSecond = 7 * MIB;

        assertThat(downloadSeconds()).isLessThan(10);
    }

    @Test
    void a_much_faster_network_stays_in_use() {
        whole.bytesPerSecond = 600 * MIB;
        deltas.bytesPerSecond = 350 * MIB;

        assertThat(downloadSeconds()).isLessThan(0.4);
    }

    @Test
    void the_only_complete_holder_stays_in_use() {
        deltas.holds.remove(new ChunkIndex(0));

        assertThat(downloadSeconds()).isLessThan(5.5);
    }

    @Test
    void a_holder_that_turns_busy_costs_under_a_second() {
        swarm.time.after(2 * VirtualTime.SECOND, () -> deltas.busyAnswers = Integer.MAX_VALUE);

        assertThat(downloadSeconds()).isLessThan(11);
    }

    @Test
    void a_holder_that_falls_silent_costs_under_a_second() {
        swarm.time.after(2 * VirtualTime.SECOND, deltas::stall);

        assertThat(downloadSeconds()).isLessThan(11);
    }

    @Test
    void a_holder_that_leaves_is_replaced_at_once() {
        swarm.time.after(2 * VirtualTime.SECOND, deltas::goOffline);

        assertThat(downloadSeconds()).isLessThan(10.2);
    }
}
