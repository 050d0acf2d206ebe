package dev.fileswarm.agent.peer.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.name.PeerName;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SitePaceTest {
    private static final long MIB = 1 << 20;
    private static final long PERIOD_NANOS = 3_000_000_000L;
    private static final PeerName BEN = new PeerName("ben");

    private final SitePace pace = new SitePace(ChunkLayout.ofChunkSize(1_000 * MIB, MIB), 0);
    private long nowNanos = PERIOD_NANOS;

    @Test
    void a_neighbor_is_slow_only_while_it_falls_behind() {
        pace.imported(300 * MIB, nowNanos);
        pace.review(Set.of(BEN), 2, nowNanos);

        assertThat(isSlowAfter(2 * MIB, 100)).as("it sent all that it had").isFalse();
        assertThat(isSlowAfter(2 * MIB, 100)).as("it sent 2 of 100 chunks").isTrue();
        assertThat(isSlowAfter(60 * MIB, 40)).isFalse();
    }

    private boolean isSlowAfter(long bytes, int nextBacklogChunks) {
        nowNanos += PERIOD_NANOS;
        pace.receivedFrom(BEN, bytes);
        pace.review(Set.of(BEN), nextBacklogChunks, nowNanos);
        return pace.isSlow(BEN);
    }
}
