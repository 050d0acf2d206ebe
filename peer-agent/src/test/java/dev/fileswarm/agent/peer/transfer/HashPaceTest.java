package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import org.junit.jupiter.api.Test;

class HashPaceTest {
    private static final ContentId GIB =
            new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(1L << 30));
    private static final ContentId SMALL =
            new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(1L << 20));

    private final HashPace pace = new HashPace(0);

    private static HashesRequest asked(ContentId content, HashesRequest.Level level, int first) {
        return new HashesRequest(1, content, level, new ChunkIndex(0), first, 1);
    }

    private int toldOf(int newcomers, ContentId content, long nowNanos) {
        int told = 0;
        for (int i = 0; i < newcomers; i++) {
            if (pace.mayTell(asked(content, HashesRequest.Level.CHUNKS, 0), nowNanos)) told++;
        }
        return told;
    }

    @Test
    void of_many_who_want_a_large_file_a_few_are_told_in_each_step() {
        assertThat(toldOf(200, GIB, 0)).isEqualTo(4);
        assertThat(toldOf(200, GIB, HashPace.STEP_NANOS / 2)).isZero();
        assertThat(toldOf(200, GIB, HashPace.STEP_NANOS)).isEqualTo(4);
    }

    @Test
    void all_who_want_a_small_file_are_told_at_once() {
        assertThat(toldOf(200, SMALL, 0)).isEqualTo(200);
    }

    @Test
    void a_fast_line_tells_more() {
        pace.sent(12 << 20);
        assertThat(toldOf(200, GIB, HashPace.STEP_NANOS)).isEqualTo(28);
    }

    @Test
    void whoever_got_the_first_gets_the_rest_and_hashes_of_blocks_are_always_told() {
        toldOf(200, GIB, 0);
        assertThat(pace.mayTell(asked(GIB, HashesRequest.Level.CHUNKS, 2_048), 0))
                .isTrue();
        assertThat(pace.mayTell(asked(GIB, HashesRequest.Level.BLOCKS, 0), 0)).isTrue();
    }
}
