package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.peer.wire.AcceptCompression;
import dev.fileswarm.agent.peer.wire.Blocks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkCompressionTest {
    @Test
    void differences_are_sent_only_to_a_peer_that_accepts_them() {
        LinkCompression compression = new LinkCompression(Compression.AUTO, new HandSetClock());

        assertThat(compression.peerAccepts(new AcceptCompression(0b011))).contains(new AcceptCompression(0b010));
        assertThat(compression.maySendDifferences()).isFalse();
        assertThat(compression.peerAccepts(new AcceptCompression(0b111))).isEmpty();
        assertThat(compression.maySendDifferences()).isTrue();
    }

    @Test
    void deltas_go_on_while_requests_without_a_base_are_sent_raw() {
        HandSetClock clock = new HandSetClock();
        LinkCompression compression = new LinkCompression(Compression.AUTO, clock);
        compression.peerAccepts(new AcceptCompression(AcceptCompression.ZSTD));
        Blocks blocks = new Blocks(1, 0, ByteBuffer.allocate(Blocks.MAX_DATA_BYTES));

        for (int frame = 0; frame < 100 && compression.shouldEncode(blocks, /* hasBase= */ false); frame++) {
            compression.timed(() -> {
                clock.advance(Duration.ofMillis(1));
                return Optional.empty();
            });
        }

        assertThat(compression.shouldEncode(blocks, /* hasBase= */ false)).isFalse();
        assertThat(compression.shouldEncode(blocks, /* hasBase= */ true)).isTrue();
    }
}
