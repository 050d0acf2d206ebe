package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlameListTest {
    private static final PeerName MALLORY = new PeerName("mallory");

    private static final ContentId FILM = new TestContent(ChunkLayout.standard(100)).id();
    private static final ContentId SONG = new TestContent(ChunkLayout.standard(200)).id();

    private long nowNanos = Long.MAX_VALUE - 1_000; // a clock may pass its end
    private final BlameList blames = new BlameList(() -> nowNanos);

    @Test
    void blame_lasts_longer_each_time_and_never_for_ever() {
        assertThat(blames.whyNot(MALLORY, FILM)).isEmpty();
        long lastsNanos = BlameList.FIRST.toNanos();
        for (int times = 1; times < 40; times++) {
            blames.add(MALLORY, FILM, "gave bad blocks");
            nowNanos += lastsNanos - 1;
            assertThat(blames.whyNot(new PeerName("Mallory"), FILM))
                    .contains("for 1 minute: in an earlier download it gave bad blocks");
            nowNanos++;
            assertThat(blames.whyNot(MALLORY, FILM)).isEmpty();
            lastsNanos = Math.min(2 * lastsNanos, BlameList.LONGEST.toNanos());
        }
        nowNanos += BlameList.LONGEST.toNanos();
        assertThat(blames.whyNot(MALLORY, FILM)).isEmpty();
        blames.add(MALLORY, FILM, "gave bad blocks again, after it was good for long");
        nowNanos += BlameList.FIRST.toNanos();
        assertThat(blames.whyNot(MALLORY, FILM)).isEmpty();
    }

    @Test
    void only_who_gave_wrong_bytes_of_a_second_content_meanwhile_is_not_asked_for_any() {
        blames.add(MALLORY, FILM, "gave bad blocks");
        blames.add(MALLORY, FILM, "gave bad blocks");
        assertThat(blames.whyNot(MALLORY, SONG)).isEmpty();
        nowNanos += 2 * BlameList.FIRST.toNanos();
        blames.add(MALLORY, SONG, "gave bad blocks");
        assertThat(blames.whyNot(MALLORY, FILM)).as("what was before is over").isEmpty();

        blames.add(MALLORY, FILM, "gave bad blocks");

        ContentId third = new TestContent(ChunkLayout.standard(300)).id();
        assertThat(blames.whyNot(MALLORY, third)).isPresent();
        blames.add(MALLORY, FILM, "gave bad blocks");
        assertThat(blames.whyNot(MALLORY, third)).as("still").isPresent();
        assertThat(blames.whyNot(MALLORY, third).orElseThrow()).startsWith("for 3 hours: ");
    }

    @Test
    void a_thousand_are_remembered_and_no_more() {
        for (int i = 0; i <= BlameList.MAX_PEERS; i++) blames.add(new PeerName("m" + i), FILM, "gave bad blocks");
        assertThat(blames.whyNot(new PeerName("m0"), FILM)).isEmpty();
        assertThat(blames.whyNot(new PeerName("m1"), FILM)).isPresent();
    }

    @Test
    void a_later_download_does_not_ask_who_was_blamed_and_says_so_once() throws Exception {
        Source bad = new Source(MALLORY, PeerIdentity.generate().key(), List.of());
        Source good = new Source(new PeerName("bob"), PeerIdentity.generate().key(), List.of());
        List<String> notes = new ArrayList<>();
        SourceFinder finder = new BlamelessFinder((id, missing) -> List.of(bad, good), blames, notes::add);
        blames.add(MALLORY, FILM, "gave bad blocks");
        for (int i = 0; i < 3; i++) {
            assertThat(finder.find(FILM, ChunkSet.none(1))).containsExactly(good);
        }
        assertThat(notes)
                .containsExactly("mallory is skipped for 10 minutes: in an earlier download it gave bad blocks;"
                        + " --from mallory uses it anyway");
    }
}
