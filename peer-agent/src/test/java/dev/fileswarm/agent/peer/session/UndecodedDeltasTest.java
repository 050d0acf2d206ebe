package dev.fileswarm.agent.peer.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UndecodedDeltasTest {
    private static final ContentId CONTENT = new ContentId(Digest.of(new byte[32]), ChunkLayout.standard(1 << 20));
    private static final BlockRun RUN = new BlockRun(new ChunkIndex(0), 0, 3);

    private final OwnRequests requests = new OwnRequests();

    private static DeltaBlocks delta(int request, int block) {
        return new DeltaBlocks(
                request, block, ChunkLayout.BLOCK_BYTES, DeltaBlocks.Method.XOR, 0, ByteBuffer.allocate(1));
    }

    @Test
    void the_rest_of_the_answer_is_dropped_and_no_more() throws WireException {
        DeltaBase base = new DeltaBase(CONTENT, 0, List.of(new DeltaBase.Match(0, 1, 0)));
        int request =
                requests.askBlocks(CONTENT, RUN, Optional.of(base), Route.LINK).request();

        assertThat(requests.discard(delta(request, 0))).contains(CONTENT);
        assertThat(requests.take(new Blocks(request, 1, ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES))))
                .isNull();
        assertThat(requests.discard(delta(request, 2))).isEmpty();
        assertThatThrownBy(() -> requests.discard(delta(request, 3))).isInstanceOf(WireException.class);
    }

    @Test
    void a_delta_that_no_request_allows_is_a_protocol_error() {
        int plain =
                requests.askBlocks(CONTENT, RUN, Optional.empty(), Route.LINK).request();

        assertThatThrownBy(() -> requests.discard(delta(plain, 0))).hasMessageContaining("expected one with a base");
        assertThatThrownBy(() -> requests.discard(delta(plain + 1, 0)))
                .hasMessageContaining("expected one that is open");
    }
}
