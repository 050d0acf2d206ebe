package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transfer.DownLine;
import dev.fileswarm.agent.peer.transport.Traffic;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads under the agent's limit, in virtual time. Nothing holds the holders back here but what they are asked for. */
class LimitedDownloadTest {
    private static final long FAST = 100_000_000;
    private static final long LIMIT = 1_000_000;

    private final List<ScriptedPeer> holders = new ArrayList<>();
    private final Traffic traffic = new Traffic(Clock.system()); // what is booked brings its own time
    private VirtualSwarm swarm = new VirtualSwarm(ChunkLayout.standard(512 * VirtualSwarm.MIB), 1);

    @ParameterizedTest
    @CsvSource({"100000, 1, 1", "100000, 20, 1", "1000000, 1, 150", "1000000, 20, 20", "20000000, 3, 50"})
    void holders_send_what_the_limit_says_from_the_start(long limit, int count, long latencyMillis) {
        for (int i = 0; i < count; i++) holder(FAST, latencyMillis);
        limit(limit);
        download();

        assertThat(sentIn(10)).isLessThan((long) (10.3 * limit));
        assertThat(sentIn(10)).isCloseTo(10 * limit, withinPercentage(3));
    }

    @Test
    void downloads_take_turns() {
        holder(FAST, 5);
        limit(LIMIT);
        List<SimulatedDownload> downloads = List.of(download(), download(), download(), download());
        swarm.runFor(1_000);

        assertThat(sentIn(20)).isCloseTo(20 * LIMIT, withinPercentage(3));
        assertThat(downloads)
                .allSatisfy(
                        each -> assertThat(each.progress().receivedBytes()).isCloseTo(5 * LIMIT, withinPercentage(25)));
    }

    @Test
    void what_slow_silent_and_busy_holders_do_not_use_comes_from_the_others() {
        holder(20_000, 1);
        holder(FAST, 2).busyAnswers = Integer.MAX_VALUE;
        ScriptedPeer silent = holder(FAST, 3);
        holder(FAST, 10);
        limit(LIMIT);
        download();
        swarm.runFor(2_000);
        silent.stall();
        swarm.runFor(2_000);

        assertThat(sentIn(10)).isCloseTo(10 * LIMIT, withinPercentage(3));
    }

    @Test
    void a_holder_that_wakes_does_not_make_up_for_its_pause() {
        ScriptedPeer holder = holder(FAST, 1);
        limit(LIMIT);
        download();
        swarm.runFor(2_000);
        holder.stall();
        swarm.runFor(3_000);

        holder.wakeUp();

        assertThat(sentIn(1)).isLessThan((long) (1.75 * LIMIT));
    }

    @Test
    void a_changed_limit_holds_at_once() {
        holder(10 * LIMIT, 5);
        limit(16_384);
        for (int i = 0; i < 10; i++) download();
        swarm.runFor(5_000);

        limit(LIMIT);
        assertThat(sentIn(10)).isCloseTo(10 * LIMIT, withinPercentage(3));

        limit(0);
        assertThat(sentIn(2)).isGreaterThan(15 * LIMIT);
    }

    @Test
    void to_wait_for_its_turn_is_not_to_wait_for_sources() {
        holder(FAST, 5);
        limit(16_384);
        for (int i = 0; i < 5; i++) download();
        SimulatedDownload impatient = download(swarm.plan().patience(Duration.ofSeconds(2)));

        swarm.runFor(30_000);

        assertThat(impatient.download.state()).isEqualTo(DownloadState.TRANSFERRING);
        assertThat(impatient.progress().receivedBytes()).isPositive();
    }

    @Test
    void a_small_file_takes_no_more_of_the_limit_than_its_size() {
        swarm = new VirtualSwarm(ChunkLayout.standard(1_000), 1);
        holder(FAST, 1);
        limit(100_000);

        for (int i = 0; i < 100; i++) swarm.runToEnd(download(), 1);

        assertThat(swarm.time.nowNanos()).isLessThan(4 * VirtualTime.SECOND);
    }

    private ScriptedPeer holder(long bytesPerSecond, long latencyMillis) {
        holders.add(swarm.holder("peer" + holders.size(), bytesPerSecond, latencyMillis));
        return holders.getLast();
    }

    private void limit(long bytesPerSecond) {
        traffic.down().limitBytesPerSecond(bytesPerSecond);
    }

    private SimulatedDownload download() {
        return download(swarm.plan());
    }

    private SimulatedDownload download(DownloadPlan plan) {
        return swarm.download(plan.within(new DownLine(traffic)));
    }

    private long sentIn(int seconds) {
        long before = sentBytes();
        swarm.runFor(1_000L * seconds);
        return sentBytes() - before;
    }

    private long sentBytes() {
        return holders.stream().mapToLong(holder -> holder.sentBytes).sum();
    }
}
