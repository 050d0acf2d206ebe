package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.wire.LaneControl;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers in virtual time over paths whose rate depends on the number of flows. */
class LaneTunerTest {
    private static final int FRAME_BYTES = 256 << 10;
    private static final double FLOW = 12.5e6;

    private final LaneTuner tuner = new LaneTuner(0);
    private int lanes;
    private int grantedLanes = LaneControl.MAX_LANES;
    private long nowNanos;
    private long totalBytes;

    @Test
    void limitedFlowsGetAllLanesWithinFourSeconds() {
        run(4, flows -> flows * FLOW);
        assertThat(lanes).isEqualTo(8);
        assertThat(run(300, flows -> flows * FLOW)).isGreaterThan(7.9);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 2", "6, 5"})
    void lanesStopWhereTheLineIsFull(int lineFlows, double expected) {
        assertThat(run(300, flows -> Math.min(flows, lineFlows) * FLOW)).isBetween(expected - 0.2, expected + 0.2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 600, 900, 1_200})
    void aDiskThatPausesNowAndThenDoesNotCostTheLanes(int phaseMillis) {
        IntToDoubleFunction rate =
                flows -> (nowNanos / 1_000_000 + phaseMillis) % 1_500 < 400 ? FLOW / 4 : flows * FLOW;
        run(6, rate);
        assertThat(run(60, rate)).isGreaterThan(7.7);
    }

    @Test
    void aSlowLinkGetsNoTrial() {
        assertThat(run(300, flows -> flows * 80e6 / 8)).isZero();
    }

    @Test
    void lanesThatStopHelpingAreGivenUp() {
        run(5, flows -> flows * FLOW);
        run(25, _ -> FLOW);
        assertThat(run(300, _ -> FLOW)).isLessThan(0.2);
    }

    @Test
    void aGainAtTheCostOfOtherLinksDoesNotCount() {
        assertThat(run(300, flows -> 4 * FLOW * flows / (flows + 3), _ -> 4 * FLOW))
                .isLessThan(0.2);
    }

    @Test
    void aHolderThatGrantsFewerLanesKeepsThose() {
        grantedLanes = 4;
        assertThat(run(300, flows -> flows * FLOW)).isGreaterThan(3.9);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7})
    void lostLanesAreReplaced(int remaining) {
        run(6, flows -> flows * FLOW);
        lanes = remaining;
        tuner.laneLost(nowNanos);
        run(4, flows -> flows * FLOW);
        assertThat(lanes).isEqualTo(8);
    }

    private double run(int seconds, IntToDoubleFunction rate) {
        return run(seconds, rate, rate);
    }

    /** Returns the mean number of lanes, including those on trial. */
    private double run(int seconds, IntToDoubleFunction linkRate, IntToDoubleFunction totalRate) {
        double laneSeconds = 0;
        long endNanos = nowNanos + seconds * 1_000_000_000L;
        while (nowNanos < endNanos) {
            double frameSeconds = FRAME_BYTES / linkRate.applyAsDouble(lanes + 1);
            nowNanos += (long) (frameSeconds * 1e9);
            totalBytes += (long) (frameSeconds * totalRate.applyAsDouble(lanes + 1));
            laneSeconds += lanes * frameSeconds;
            int wanted = tuner.received(FRAME_BYTES, totalBytes, lanes, nowNanos);
            if (wanted != lanes) tuner.postpone(0, nowNanos);
            lanes = Math.min(wanted, grantedLanes);
        }
        return laneSeconds / seconds;
    }
}
