package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.store.Accepted;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Events in an order that threads can bring about, though seldom, told one by one. */
class DownloadTest {
    private static final PeerName ANN = new PeerName("ann");
    private static final PeerName BOB = new PeerName("bob");
    private static final ChunkIndex CHUNK = new ChunkIndex(0);
    private static final int BLOCKS = 16;

    private final ContentId content = new MadeUpContent(ChunkLayout.standard(256 * 1024), 1).id();
    private final Download download = new Download(
            DownloadPlan.whole(content, 1),
            ChunkSet.none(1),
            Manifests.fromIdAlone(content).orElseThrow(),
            0);
    private final List<DownloadAction> done = new ArrayList<>();
    private long nowNanos;

    @BeforeEach
    void linkBoth() {
        PeerKey key = PeerKey.of(new byte[PeerKey.BYTES]);
        tell(new DownloadEvent.SourcesFound(List.of(new Source(ANN, key, List.of()), new Source(BOB, key, List.of()))));
        for (PeerName peer : List.of(ANN, BOB)) {
            tell(new DownloadEvent.Linked(peer));
            tell(new DownloadEvent.Holds(peer, ChunkSet.all(1)));
        }
    }

    @Test
    void an_owner_is_asked_for_the_hashes_before_it_or_the_tracker_has_said_anything() {
        ContentId larger = new MadeUpContent(ChunkLayout.standard(1 << 20), 1).id();
        Download fresh = new Download(DownloadPlan.whole(larger, 1), ChunkSet.none(4), null, 0);

        fresh.on(new DownloadEvent.Linked(ANN), 0);
        fresh.on(new DownloadEvent.Offers(ANN), 0);

        assertThat(fresh.act(0)).anyMatch(DownloadAction.AskChunkHashes.class::isInstance);
    }

    @Test
    void a_download_that_tries_its_owner_first_asks_the_tracker_only_after_a_while() {
        Download small = tryingOwnerFirst();
        small.on(new DownloadEvent.Holds(ANN, ChunkSet.all(1)), 0);
        small.on(new DownloadEvent.Suggested(ANN, List.of()), 0);

        assertThat(small.act(0))
                .anyMatch(DownloadAction.AskBlocks.class::isInstance)
                .noneMatch(DownloadAction.FindSources.class::isInstance);
        assertThat(small.act(500_000_000)).anyMatch(DownloadAction.FindSources.class::isInstance);
    }

    @Test
    void the_tracker_is_asked_at_once_when_the_owner_fails() {
        for (DownloadEvent setback : List.of(
                new DownloadEvent.Holds(ANN, ChunkSet.none(1)),
                new DownloadEvent.Refused(ANN, 0, RefuseReason.UNKNOWN_CONTENT, ""),
                new DownloadEvent.Gone(ANN, CloseReason.LOST, ""))) {
            Download small = tryingOwnerFirst();
            small.on(setback, 0);

            assertThat(small.act(0)).anyMatch(DownloadAction.FindSources.class::isInstance);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_tracker_is_asked_at_once_only_if_most_of_a_local_copy_is_wrong(boolean isMostWrong) {
        Download small = tryingOwnerFirst();

        small.on(new DownloadEvent.BlocksCompared(CHUNK, blocks(0, isMostWrong ? BLOCKS - 1 : 1)), 0);

        assertThat(small.act(0).stream().anyMatch(DownloadAction.FindSources.class::isInstance))
                .isEqualTo(isMostWrong);
    }

    private Download tryingOwnerFirst() {
        Download small = new Download(
                DownloadPlan.whole(content, 1),
                ChunkSet.none(1),
                Manifests.fromIdAlone(content).orElseThrow(),
                0);
        small.tryOwnersFirst(0);
        small.on(new DownloadEvent.Linked(ANN), 0);
        return small;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void only_a_download_of_the_whole_content_waits_for_a_super_seeders_suggestions(boolean isWhole) {
        MadeUpContent larger = new MadeUpContent(ChunkLayout.standard(1 << 20), 1);
        ChunkSet wanted = ChunkSet.all(4);
        if (!isWhole) wanted.remove(CHUNK);
        Manifest manifest = new Manifest(larger.id(), new byte[4 * Digest.BYTES]);
        Download fresh = new Download(DownloadPlan.whole(larger.id(), 1).chunks(wanted), ChunkSet.none(4), manifest, 0);

        fresh.on(new DownloadEvent.Linked(ANN), 0);
        fresh.on(new DownloadEvent.Holds(ANN, ChunkSet.all(4)), 0);
        fresh.on(new DownloadEvent.Suggested(ANN, List.of()), 0);

        assertThat(fresh.act(0).stream().noneMatch(DownloadAction.AskBlocks.class::isInstance))
                .isEqualTo(isWhole);
    }

    @Test
    void a_block_counts_as_given_by_the_peer_whose_copy_was_written_whoever_tells_first() {
        tell(came(BOB, 0, BLOCKS, blocks(8, BLOCKS), Accepted.CORRUPT));
        tell(came(ANN, 0, 8, blocks(0, 8), Accepted.INCOMPLETE));
        tell(new DownloadEvent.BlocksCompared(CHUNK, blocks(3, 4)));

        assertThat(blamed()).containsExactly(ANN);
    }

    @Test
    void a_peer_is_blamed_once_however_much_of_what_was_under_way_from_it_is_bad() {
        for (int i = 0; i < 3; i++) tell(came(ANN, 0, BLOCKS, blocks(0, BLOCKS), Accepted.CORRUPT));

        assertThat(blamed()).containsExactly(ANN);
    }

    @Test
    void a_chunk_is_held_though_the_links_that_gave_its_other_blocks_tell_later() {
        tell(came(BOB, 8, BLOCKS, blocks(8, BLOCKS), Accepted.VERIFIED));
        tell(came(ANN, 0, 8, blocks(0, 8), Accepted.INCOMPLETE));

        assertThat(done).contains(new DownloadAction.TellVerified(CHUNK), new DownloadAction.Finish());
        tell(new DownloadEvent.Ended(new DownloadEnd.ChosenChunksFetched()));
        DownloadSummary summary = download.summary(new DownloadEnd.ChosenChunksFetched(), nowNanos);
        assertThat(summary.duplicateBytes()).isZero();
    }

    @Test
    void blocks_that_a_peer_left_behind_still_count() {
        tell(new DownloadEvent.Gone(ANN, CloseReason.LOST, ""));
        tell(came(ANN, 0, 8, blocks(0, 8), Accepted.INCOMPLETE));
        tell(came(BOB, 8, BLOCKS, blocks(8, BLOCKS), Accepted.CORRUPT));
        tell(new DownloadEvent.BlocksCompared(CHUNK, blocks(0, 1)));

        assertThat(blamed()).containsExactly(ANN);
        assertThat(done).contains(new DownloadAction.ForgetBlocks(CHUNK, blocks(0, 1)));
    }

    @Test
    void blocks_written_without_anybody_telling_are_looked_up() {
        tell(came(BOB, 0, 8, new BitSet(), Accepted.DUPLICATE));
        assertThat(done).contains(new DownloadAction.ReadChunk(CHUNK));

        tell(new DownloadEvent.ChunkRead(CHUNK, true, false, new BitSet()));

        assertThat(done).contains(new DownloadAction.TellVerified(CHUNK), new DownloadAction.Finish());
    }

    @Test
    void a_chunk_whose_last_blocks_are_being_written_by_another_link_is_not_taken_for_bad() {
        tell(came(BOB, 0, 8, new BitSet(), Accepted.DUPLICATE));
        done.clear();
        tell(new DownloadEvent.ChunkRead(CHUNK, false, false, new BitSet()));

        assertThat(done).noneMatch(DownloadAction.AskBlockHashes.class::isInstance);
    }

    @Test
    void nobody_is_asked_about_a_bad_chunk_that_was_thrown_away_meanwhile() {
        tell(came(BOB, 0, 8, new BitSet(), Accepted.DUPLICATE));
        tell(new DownloadEvent.ChunkRead(CHUNK, false, true, new BitSet())); // ahead of who wrote it
        done.clear();
        tell(came(ANN, 0, BLOCKS, blocks(0, BLOCKS), Accepted.CORRUPT));
        tell(new DownloadEvent.BlocksCompared(CHUNK, new BitSet()));

        assertThat(blamed()).containsExactly(ANN);
        assertThat(done).noneMatch(DownloadAction.AskBlockHashes.class::isInstance);
        assertThat(done)
                .filteredOn(DownloadAction.ForgetBlocks.class::isInstance)
                .hasSize(1);
    }

    @Test
    void who_gave_a_bad_block_is_found_out_however_long_the_download_was_paused_meanwhile() {
        tell(came(ANN, 0, 8, blocks(0, 8), Accepted.INCOMPLETE));
        tell(came(BOB, 8, BLOCKS, blocks(8, BLOCKS), Accepted.CORRUPT));
        tell(new DownloadEvent.Pause());
        nowNanos += 600 * VirtualTime.SECOND;
        done.clear();
        tell(new DownloadEvent.Resume());

        assertThat(done).hasAtLeastOneElementOfType(DownloadAction.AskBlockHashes.class);
        assertThat(done).noneMatch(DownloadAction.ForgetBlocks.class::isInstance);
    }

    @Test
    void who_does_not_tell_which_block_is_bad_is_asked_again_after_a_while_and_others_at_once() {
        tell(came(ANN, 0, 8, blocks(0, 8), Accepted.INCOMPLETE));
        tell(came(BOB, 8, BLOCKS, blocks(8, BLOCKS), Accepted.CORRUPT));
        DownloadAction.AskBlockHashes first = blockHashesAsked().getFirst();
        tell(new DownloadEvent.Busy(first.peer(), first.ask(), 5_000));
        DownloadAction.AskBlockHashes second = blockHashesAsked().getFirst();
        assertThat(second.peer()).isNotEqualTo(first.peer());
        tell(new DownloadEvent.Refused(second.peer(), second.ask(), RefuseReason.NOT_HELD, ""));
        assertThat(blockHashesAsked()).isEmpty();

        nowNanos += VirtualTime.SECOND;
        act();
        DownloadAction.AskBlockHashes third = blockHashesAsked().getFirst();
        assertThat(third.peer()).isEqualTo(second.peer());
        tell(new DownloadEvent.Busy(third.peer(), third.ask(), 20_000));
        assertThat(blockHashesAsked()).isEmpty();

        nowNanos += 4 * VirtualTime.SECOND;
        act();
        assertThat(blockHashesAsked()).singleElement().matches(ask -> ask.peer().equals(first.peer()));
    }

    static List<DownloadEvent> refusalsThatCanEnd() {
        return List.of(
                new DownloadEvent.DialFailed(ANN, DialFailedException.Kind.REFUSED, "it has another key"),
                new DownloadEvent.Gone(ANN, CloseReason.BLOCKED, "ann is blocked here"),
                new DownloadEvent.Gone(ANN, CloseReason.KEY_CHANGED, "ann has another key"),
                new DownloadEvent.Gone(ANN, CloseReason.VERSION, "ann is too old"),
                new DownloadEvent.Refused(ANN, 0, RefuseReason.BLOCKED, "blocked here"));
    }

    @ParameterizedTest
    @MethodSource("refusalsThatCanEnd")
    void a_refusing_source_is_dialled_again_after_a_pause(DownloadEvent refusal) {
        done.clear();
        tell(refusal);
        assertThat(done).noneMatch(DownloadAction.Dial.class::isInstance);

        nowNanos += 2 * VirtualTime.SECOND;
        act();

        assertThat(done)
                .anyMatch(action -> action instanceof DownloadAction.Dial dial
                        && dial.source().name().equals(ANN));
    }

    @ParameterizedTest
    @MethodSource("refusalsThatCanEnd")
    void a_block_ends_a_download_from_one_named_peer(DownloadEvent block) {
        Download named = new Download(DownloadPlan.whole(content, 1).onlyFrom(ANN), ChunkSet.none(1), null, 0);
        Source source = new Source(ANN, PeerKey.of(new byte[PeerKey.BYTES]), List.of());
        named.on(new DownloadEvent.SourcesFound(List.of(source)), 0);
        named.on(new DownloadEvent.Linked(ANN), 0);

        named.on(block, 0);
        named.act(0);

        assertThat(named.state()).isEqualTo(DownloadState.FAILED);
    }

    @Test
    void who_has_no_good_credential_is_dialled_again_and_why_is_told_once() {
        PeerName eve = new PeerName("eve");
        tell(new DownloadEvent.SourcesFound(List.of(new Source(eve, PeerKey.of(new byte[PeerKey.BYTES]), List.of()))));
        for (int i = 0; i < 3; i++) {
            tell(new DownloadEvent.DialFailed(eve, DialFailedException.Kind.CREDENTIAL, "it has expired"));
            nowNanos += 60 * VirtualTime.SECOND;
            act();
        }

        assertThat(done)
                .filteredOn(action -> action instanceof DownloadAction.Dial dial
                        && dial.source().name().equals(eve))
                .hasSize(4);
        assertThat(done)
                .filteredOn(DownloadAction.TellNote.class::isInstance)
                .containsExactly(new DownloadAction.TellNote("eve: it has expired"));
    }

    @Test
    void who_is_blamed_is_not_linked_again_though_the_tracker_never_named_it() {
        PeerName eve = new PeerName("eve");
        tell(new DownloadEvent.Linked(eve));
        tell(new DownloadEvent.Holds(eve, ChunkSet.all(1)));
        download.on(came(eve, 0, BLOCKS, blocks(0, BLOCKS), Accepted.CORRUPT), nowNanos);
        tell(new DownloadEvent.Linked(eve));

        assertThat(download.isLinked(eve)).isFalse();
        assertThat(done).contains(new DownloadAction.Drop(eve, Follow.Wish.BAD_DATA));
    }

    @Test
    void what_is_found_out_about_a_chunk_after_it_was_verified_does_not_matter_any_more() {
        tell(came(ANN, 0, BLOCKS, blocks(0, BLOCKS), Accepted.VERIFIED));
        tell(new DownloadEvent.BlocksCompared(CHUNK, new BitSet()));

        assertThat(done).noneMatch(DownloadAction.ForgetBlocks.class::isInstance);
    }

    @Test
    void a_whole_chunk_that_nobody_judges_is_looked_up_after_a_while() {
        tell(came(ANN, 0, BLOCKS, blocks(0, BLOCKS), Accepted.INCOMPLETE));
        for (int i = 0; i < 30; i++) {
            nowNanos += VirtualTime.SECOND;
            act();
        }
        assertThat(done).contains(new DownloadAction.ReadChunk(CHUNK));
    }

    @Test
    void a_chunk_that_compares_as_right_three_times_while_it_is_bad_is_this_machines_fault() {
        for (int i = 0; i < 3; i++) {
            PeerName giver = i == 0 ? ANN : BOB;
            tell(came(giver, 0, 15, blocks(0, 15), Accepted.INCOMPLETE));
            tell(new DownloadEvent.ChunkRead(CHUNK, false, false, blocks(15, 16)));
            download.foundOnDisk(CHUNK, blocks(15, 16));
            tell(came(giver, 0, 1, new BitSet(), Accepted.CORRUPT));
            tell(new DownloadEvent.BlocksCompared(CHUNK, new BitSet()));
        }
        assertThat(done)
                .anySatisfy(action -> assertThat(action)
                        .isInstanceOfSatisfying(
                                DownloadAction.TellEnd.class,
                                told -> assertThat(told.end())
                                        .isInstanceOfSatisfying(
                                                DownloadEnd.Failed.class,
                                                failed -> assertThat(failed.reason())
                                                        .isEqualTo(FailureReason.INTEGRITY))));
    }

    @Test
    void a_peer_that_is_linked_anew_while_it_is_being_dropped_is_kept() {
        download.on(new DownloadEvent.Refused(ANN, 0, RefuseReason.UNKNOWN_CONTENT, ""), nowNanos);
        assertThat(download.isLinked(ANN)).isFalse();
        download.on(new DownloadEvent.Linked(ANN), nowNanos); // it has begun to fetch the content itself
        download.on(new DownloadEvent.Holds(ANN, ChunkSet.all(1)), nowNanos);
        done.clear();
        tell(new DownloadEvent.Gone(BOB, CloseReason.LOST, ""));

        assertThat(done).noneMatch(DownloadAction.Drop.class::isInstance);
        assertThat(done)
                .anyMatch(action -> action instanceof DownloadAction.AskBlocks ask
                        && ask.peer().equals(ANN));
    }

    @Test
    void nothing_is_done_after_the_end() {
        tell(new DownloadEvent.Cancel());
        done.clear();
        tell(came(ANN, 0, BLOCKS, blocks(0, BLOCKS), Accepted.VERIFIED));
        tell(new DownloadEvent.Resume());

        assertThat(done).isEmpty();
        assertThat(download.state()).isEqualTo(DownloadState.CANCELLED);
    }

    @Test
    void whoever_the_tracker_names_is_asked_for_the_hashes_before_it_tells_what_it_holds() {
        ContentId large = new MadeUpContent(ChunkLayout.standard(1 << 20), 1).id();
        Download fresh = new Download(DownloadPlan.whole(large, 1), ChunkSet.none(4), null, 0);
        PeerKey key = PeerKey.of(new byte[PeerKey.BYTES]);
        fresh.on(new DownloadEvent.SourcesFound(List.of(new Source(ANN, key, List.of()))), nowNanos);
        fresh.act(nowNanos);

        fresh.on(new DownloadEvent.Linked(BOB), nowNanos); // found the swarm by itself, and may have nothing yet
        assertThat(fresh.act(nowNanos)).noneMatch(DownloadAction.AskChunkHashes.class::isInstance);
        fresh.on(new DownloadEvent.Linked(ANN), nowNanos);
        assertThat(fresh.act(nowNanos))
                .anyMatch(action -> action instanceof DownloadAction.AskChunkHashes ask
                        && ask.peer().equals(ANN));
    }

    @Test
    void whoever_is_busy_is_asked_for_the_hashes_again_when_it_says_and_others_at_once() {
        ContentId large = new MadeUpContent(ChunkLayout.standard(1 << 20), 1).id();
        Download fresh = new Download(DownloadPlan.whole(large, 1), ChunkSet.none(4), null, 0);
        PeerKey key = PeerKey.of(new byte[PeerKey.BYTES]);
        fresh.on(
                new DownloadEvent.SourcesFound(
                        List.of(new Source(ANN, key, List.of()), new Source(BOB, key, List.of()))),
                0);
        fresh.on(new DownloadEvent.Linked(ANN), 0);
        fresh.on(new DownloadEvent.Linked(BOB), 0);

        fresh.on(new DownloadEvent.Busy(ANN, hashesAsked(fresh, ANN, 0), 250), 0);
        fresh.on(new DownloadEvent.Busy(BOB, hashesAsked(fresh, BOB, 0), 5_000), 0);
        assertThat(fresh.act(249 * VirtualTime.MILLI)).noneMatch(DownloadAction.AskChunkHashes.class::isInstance);
        hashesAsked(fresh, ANN, 250 * VirtualTime.MILLI);
    }

    private static long hashesAsked(Download download, PeerName expected, long nowNanos) {
        List<DownloadAction.AskChunkHashes> asked = download.act(nowNanos).stream()
                .filter(DownloadAction.AskChunkHashes.class::isInstance)
                .map(DownloadAction.AskChunkHashes.class::cast)
                .toList();
        assertThat(asked).singleElement().matches(ask -> ask.peer().equals(expected));
        return asked.getFirst().ask();
    }

    private void tell(DownloadEvent event) {
        nowNanos += VirtualTime.MILLI;
        download.on(event, nowNanos);
        act();
    }

    private void act() {
        done.addAll(download.act(nowNanos));
    }

    /** Those since the last time. */
    private List<DownloadAction.AskBlockHashes> blockHashesAsked() {
        List<DownloadAction.AskBlockHashes> asked = done.stream()
                .filter(DownloadAction.AskBlockHashes.class::isInstance)
                .map(DownloadAction.AskBlockHashes.class::cast)
                .toList();
        done.clear();
        return asked;
    }

    private List<PeerName> blamed() {
        return done.stream()
                .filter(DownloadAction.TellBlamed.class::isInstance)
                .map(action -> ((DownloadAction.TellBlamed) action).peer())
                .toList();
    }

    private static DownloadEvent came(PeerName peer, int first, int end, BitSet written, Accepted accepted) {
        return new DownloadEvent.BlocksCame(peer, 0, new BlockRun(CHUNK, first, end - first), written, accepted);
    }

    private static BitSet blocks(int first, int end) {
        BitSet blocks = new BitSet();
        blocks.set(first, end);
        return blocks;
    }
}
