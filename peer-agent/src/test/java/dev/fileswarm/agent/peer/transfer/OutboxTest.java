package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.wire.HaveMore;
import dev.fileswarm.agent.peer.wire.Ping;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final long PAUSE_NANOS = 100;
    private static final ContentId CONTENT =
            new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(64 << 20));

    private final Outbox outbox = new Outbox();

    @Test
    void the_first_chunk_is_told_of_at_once() {
        hold(3);

        assertThat(outbox.hasWork(0)).isTrue();
        assertThat(outbox.next(0)).isEqualTo(news(3));
        assertThat(outbox.hasWork(0)).isFalse();
    }

    @Test
    void the_first_chunk_is_told_of_at_once_whatever_the_clock_shows() {
        hold(3);

        assertThat(outbox.hasWork(Long.MAX_VALUE - 1)).isTrue();
        assertThat(outbox.next(Long.MAX_VALUE - 1)).isEqualTo(news(3));
    }

    @Test
    void what_comes_soon_after_is_gathered_and_told_together() {
        hold(3);
        outbox.next(0);
        hold(5);
        hold(4);

        assertThat(outbox.news().nanosToDue(40)).isEqualTo(60);
        assertThat(outbox.hasWork(99)).isFalse();
        assertThat(outbox.next(99)).isNull();
        assertThat(outbox.next(100)).isEqualTo(news(4, 5));
        assertThat(outbox.news().nanosToDue(100)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void what_comes_long_after_is_told_at_once() {
        hold(3);
        outbox.next(0);
        hold(4);

        assertThat(outbox.next(1_000)).isEqualTo(news(4));
    }

    @Test
    void gathering_holds_up_neither_other_frames_nor_the_whole_map() {
        hold(3);
        outbox.next(0);
        hold(4);
        outbox.add(new Ping(1));

        assertThat(outbox.next(1)).isEqualTo(new Outbox.Work.Frames(List.of(new Ping(1))));
        outbox.news().addHeld(CONTENT);
        assertThat(outbox.next(2)).isEqualTo(new Outbox.Work.TellHeld(CONTENT));
        assertThat(outbox.next(3)).isNull();
    }

    @Test
    void what_the_other_side_holds_too_is_no_news_to_it() {
        outbox.news().theyHold(CONTENT, chunks(3));
        hold(3);
        assertThat(outbox.hasWork(0)).isFalse();

        hold(4);
        hold(5);
        outbox.news().theyHoldMore(CONTENT, List.of(new ChunkIndex(4)));
        assertThat(outbox.next(0)).isEqualTo(news(5));
    }

    @Test
    void who_holds_everything_is_told_all_since_it_may_lead() {
        outbox.news().theyHold(CONTENT, ChunkSet.all(CONTENT.layout().chunkCount()));
        hold(3);

        assertThat(outbox.next(0)).isEqualTo(news(3));
    }

    @Test
    void who_has_lost_a_chunk_may_not_know_that_it_is_held_here() {
        assertThat(outbox.news().theyHold(CONTENT, chunks(3, 4))).isFalse();
        assertThat(outbox.news().theyHold(CONTENT, chunks(3, 4, 5))).isFalse();

        assertThat(outbox.news().theyHold(CONTENT, chunks(4, 5))).isTrue();
    }

    @Test
    void what_the_other_side_holds_is_forgotten_with_the_content() {
        outbox.news().theyHold(CONTENT, chunks(3));
        outbox.news().unfollowed(CONTENT);
        hold(3);

        assertThat(outbox.next(0)).isEqualTo(news(3));
    }

    @Test
    void a_common_chunk_waits_without_a_timer_and_holds_up_no_other_news() {
        outbox.news().theyHold(CONTENT, chunks());
        holdCommon(3, 0);
        holdCommon(4, 50);

        assertThat(outbox.news().isPressing()).isFalse();
        assertThat(outbox.hasWork(News.COMMON_NANOS - 1)).isFalse();
        assertThat(outbox.next(News.COMMON_NANOS)).isEqualTo(news(3, 4));
        hold(5);
        assertThat(outbox.next(News.COMMON_NANOS)).isEqualTo(news(5));
    }

    @Test
    void a_common_chunk_goes_along_with_a_rare_one() {
        outbox.news().theyHold(CONTENT, chunks());
        holdCommon(3, 0);
        hold(4);
        holdCommon(5, 0);

        assertThat(outbox.next(0)).isEqualTo(news(3, 4, 5));
    }

    @Test
    void who_lacks_its_last_chunks_is_told_of_common_ones_at_once() {
        int count = CONTENT.layout().chunkCount();
        outbox.news()
                .theyHold(
                        CONTENT, chunks(IntStream.range(News.LAST_CHUNKS, count).toArray()));
        holdCommon(3, 0);

        assertThat(outbox.next(0)).isEqualTo(news(3));
    }

    private void holdCommon(int chunk, long nowNanos) {
        outbox.news().addCommon(CONTENT, new ChunkIndex(chunk), PAUSE_NANOS, nowNanos);
    }

    private static ChunkSet chunks(int... chunks) {
        ChunkSet set = ChunkSet.none(CONTENT.layout().chunkCount());
        for (int chunk : chunks) set.add(new ChunkIndex(chunk));
        return set;
    }

    private void hold(int chunk) {
        outbox.news().addHeldMore(CONTENT, List.of(new ChunkIndex(chunk)), PAUSE_NANOS);
    }

    private static Outbox.Work news(int... chunks) {
        List<ChunkIndex> indexes =
                java.util.Arrays.stream(chunks).mapToObj(ChunkIndex::new).toList();
        return new Outbox.Work.Frames(List.of(new HaveMore(CONTENT, indexes)));
    }
}
