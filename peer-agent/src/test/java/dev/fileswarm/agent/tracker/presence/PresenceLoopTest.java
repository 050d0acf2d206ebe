package dev.fileswarm.agent.tracker.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.tracker.PresenceState;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.machine.Quota;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.offer.Announcement;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A presence and a scripted tracker in virtual time. */
class PresenceLoopTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final ContentId CONTENT =
            new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(1_000));

    private final ScriptedTracker tracker = new ScriptedTracker();
    private final Heard heard = new Heard();
    private final Announcer announcer = new Announcer(1, () -> {});
    private long nowNanos = 1_000 * SECOND;
    private PresenceLoop loop = newLoop(1);

    private PresenceLoop newLoop(long seed) {
        PresenceState state = new PresenceState(new Random(seed), nowNanos);
        return new PresenceLoop(state, announcer, tracker, heard, () -> nowNanos);
    }

    private void run(long seconds) {
        long end = nowNanos + seconds * SECOND;
        for (int steps = 0; nowNanos < end; steps++) {
            assertThat(steps).as("steps in %d s: a circle", seconds).isLessThan(100_000);
            long next = loop.step();
            if (next > nowNanos) nowNanos = Math.min(next, end);
        }
    }

    private final class ScriptedTracker implements PresenceCalls {
        private final List<Long> signIns = new ArrayList<>();
        private final List<Long> heartbeats = new ArrayList<>();
        private final List<Announcer.Batch> batches = new ArrayList<>();
        private final TreeMap<ContentId, Announcement> holdings =
                new TreeMap<>(java.util.Comparator.comparing(ContentId::toString));
        private TrackerException down;
        private TrackerException refusal;
        private boolean losesAnswers;
        private boolean isTokenGood;
        private boolean endsEveryToken;
        private long epoch;
        private long sequence;
        private int tcpPort;
        private int quota = Integer.MAX_VALUE;
        private boolean isRecordedAsOld;

        private List<PeerEndpoint> listing() {
            return List.of(new PeerEndpoint("192.0.2.1", tcpPort, 0));
        }

        @Override
        public Session signIn() throws TrackerException {
            signIns.add(nowNanos);
            if (down != null) throw down;
            if (refusal != null) throw refusal;
            isTokenGood = !endsEveryToken;
            tcpPort = 4_000;
            isRecordedAsOld = false;
            PeerInfo peer = new PeerInfo(new PeerName("alice"), null, true, null, null, listing());
            return new Session(peer.name(), "token", Instant.EPOCH, null, null, peer, null);
        }

        @Override
        public Lease heartbeat() throws TrackerException {
            heartbeats.add(nowNanos);
            return lease();
        }

        @Override
        public Lease announce(Announcer.Batch batch) throws TrackerException {
            lease();
            batches.add(batch);
            long added = batch.announcements().stream()
                    .filter(one -> !holdings.containsKey(one.content()))
                    .count();
            if (added > 0 && holdings.size() + added > quota)
                throw new TrackerProblemException(429, "too-many", "quota", List.of(), 600_000, null, Quota.HOLDINGS);
            if (batch.full() && batch.epoch() != epoch) holdings.clear();
            for (Announcement one : batch.announcements()) {
                if (one.gone() == null) holdings.put(one.content(), one);
                else holdings.remove(one.content());
            }
            if (batch.epoch() >= epoch) {
                epoch = batch.epoch();
                sequence = batch.sequence();
            }
            if (losesAnswers) throw gone();
            return lease();
        }

        private Lease lease() throws TrackerException {
            if (down != null) throw down;
            if (!isTokenGood) throw problem(401, "token-expired");
            if (isRecordedAsOld) throw problem(503, "agent-too-old");
            return new Lease(Instant.EPOCH, epoch, sequence, 0, 0, null, null, null, listing(), null, null);
        }
    }

    private static final class Heard implements PresenceListener {
        private final List<String> words = new ArrayList<>();

        @Override
        public void signedIn(Session session) {
            words.add("signed in");
        }

        @Override
        public void freshCredential(Lease lease) {
            words.add("credential");
        }

        @Override
        public void settled() {
            words.add("settled");
        }

        @Override
        public void renewed(Lease lease) {}

        @Override
        public void lost(TrackerException why) {
            words.add("lost");
        }

        @Override
        public void back() {
            words.add("back");
        }

        @Override
        public void refused(TrackerException why) {
            words.add("refused");
        }

        @Override
        public void sharedIdentity() {
            words.add("shared");
        }

        @Override
        public void announcementRefused(ContentId content, TrackerProblemException why) {
            words.add("announcement refused");
        }
    }

    private static TrackerProblemException problem(int status, String code) {
        return new TrackerProblemException(status, code, code, List.of(), 0, null, null);
    }

    private static TrackerUnreachableException gone() {
        return new TrackerUnreachableException(
                List.of(new TrackerUnreachableException.Attempt(TrackerAddress.DEFAULT, "gone", "look")), null);
    }

    @Test
    void it_signs_in_once_and_then_beats_every_ten_seconds() {
        run(65);

        assertThat(tracker.signIns).hasSize(1);
        assertThat(tracker.heartbeats).hasSize(6);
        assertThat(heard.words).containsExactly("signed in", "settled");
    }

    @Test
    void it_has_settled_when_the_first_announcement_was_answered_and_not_before() {
        loop.step();
        assertThat(heard.words).containsExactly("signed in");

        run(1);
        assertThat(tracker.batches).hasSize(1);
        assertThat(heard.words).containsExactly("signed in", "settled");
    }

    @Test
    void an_announcement_is_a_heartbeat_too() {
        run(1);
        for (int i = 0; i < 12; i++) {
            if (i % 2 == 0) announcer.hold(CONTENT, ChunkSet.all(1));
            else announcer.drop(CONTENT);
            run(5);
        }

        assertThat(tracker.batches).hasSizeGreaterThan(10);
        assertThat(tracker.heartbeats).isEmpty();
    }

    @Test
    void while_the_tracker_is_away_the_pauses_grow_and_it_says_so_once() {
        run(5);
        int before = tracker.heartbeats.size();
        tracker.down = gone();
        run(600);

        int tries = tracker.heartbeats.size() - before;
        assertThat(tries).isBetween(20, 50);
        assertThat(heard.words).containsExactly("signed in", "settled", "lost");

        tracker.down = null;
        run(60);
        assertThat(heard.words).containsExactly("signed in", "settled", "lost", "back");
        assertThat(tracker.signIns).hasSize(1);
    }

    @Test
    void a_tracker_that_is_away_at_the_start_is_waited_for() {
        tracker.down = gone();
        run(100);
        tracker.down = null;
        run(60);

        assertThat(heard.words).containsExactly("lost", "signed in", "back", "settled");
    }

    @Test
    void two_peers_that_lost_one_tracker_do_not_come_back_at_the_same_time() {
        tracker.down = gone();
        run(120);
        List<Long> first = List.copyOf(tracker.signIns);
        tracker.signIns.clear();
        nowNanos = 1_000 * SECOND;
        loop = newLoop(2);
        run(120);

        assertThat(tracker.signIns.subList(1, tracker.signIns.size())).doesNotContainAnyElementsOf(first);
    }

    @Test
    void when_the_token_has_ended_it_signs_in_again_at_once_and_tells_everything() {
        announcer.hold(CONTENT, ChunkSet.all(1));
        run(15);
        tracker.isTokenGood = false;
        tracker.holdings.clear();
        run(11);

        assertThat(tracker.signIns).hasSize(2);
        assertThat(tracker.holdings).containsOnlyKeys(CONTENT);
        assertThat(tracker.batches.getLast().full()).isTrue();
        assertThat(heard.words).containsExactly("signed in", "settled", "signed in", "settled");
    }

    @Test
    void a_tracker_that_ends_every_token_is_not_stormed() {
        tracker.endsEveryToken = true;
        run(600);

        assertThat(tracker.signIns.size()).isBetween(10, 60);
    }

    @Test
    void a_refusal_is_told_once_and_tried_again_each_minute() {
        tracker.refusal = problem(403, "banned");
        run(600);

        assertThat(heard.words).containsExactly("refused");
        assertThat(tracker.signIns.size()).isBetween(8, 22);

        tracker.refusal = null;
        run(120);
        assertThat(heard.words).containsExactly("refused", "signed in", "back", "settled");
    }

    @Test
    void a_tracker_that_restarted_without_memory_of_holdings_is_told_again_within_one_heartbeat() {
        announcer.hold(CONTENT, ChunkSet.all(1));
        run(15);
        tracker.holdings.clear();
        tracker.epoch = 0;
        tracker.sequence = 0;
        run(11);

        assertThat(tracker.holdings).containsOnlyKeys(CONTENT);
    }

    @Test
    void after_an_outage_longer_than_the_lease_everything_is_told_again() {
        announcer.hold(CONTENT, ChunkSet.all(1));
        run(15);
        tracker.down = gone();
        run(100);
        tracker.holdings.clear();
        tracker.down = null;
        run(40);

        assertThat(tracker.holdings).containsOnlyKeys(CONTENT);
        assertThat(tracker.batches.getLast().full()).isTrue();
    }

    @Test
    void a_busy_tracker_is_left_alone_for_as_long_as_it_asks() {
        run(1);
        tracker.down = new TrackerProblemException(429, "too-many", "slowly", List.of(), 120_000, null, null);
        run(125);

        assertThat(tracker.heartbeats).hasSize(1);
    }

    @Test
    void a_full_quota_stops_no_heartbeat_and_a_raised_one_is_noticed() {
        tracker.quota = 0;
        announcer.hold(CONTENT, ChunkSet.all(1));

        run(300);

        assertThat(tracker.heartbeats).hasSizeGreaterThanOrEqualTo(29);
        assertThat(tracker.batches).hasSizeLessThan(10);
        assertThat(heard.words).contains("announcement refused", "settled").doesNotContain("lost", "refused");
        tracker.quota = 1;
        run(61);
        assertThat(tracker.holdings).containsOnlyKeys(CONTENT);
    }

    @Test
    void a_withdrawal_passes_a_full_quota_and_its_room_is_used_within_seconds() {
        ContentId next = ContentId.parse("b".repeat(64) + "-9");
        tracker.quota = 1;
        announcer.hold(CONTENT, ChunkSet.all(1));
        run(1);
        announcer.hold(next, ChunkSet.all(1));
        run(20);

        announcer.drop(CONTENT);
        run(5);

        assertThat(tracker.holdings).containsOnlyKeys(next);
    }

    @Test
    void a_higher_epoch_of_an_earlier_run_is_not_taken_for_another_agent() {
        tracker.epoch = 1_000_000;
        run(60);

        assertThat(heard.words).doesNotContain("shared");
        assertThat(tracker.signIns).hasSize(1);
        assertThat(tracker.epoch).isGreaterThan(1_000_000);
    }

    @Test
    void another_agent_with_the_same_key_is_noticed_and_the_listing_is_repaired_within_a_lease_of_its_end() {
        run(15);
        for (int heartbeat = 0; heartbeat < 5; heartbeat++) {
            run(heartbeat == 0 ? 0 : 10);
            tracker.epoch += 1_000;
            tracker.tcpPort = 5_000;
        }
        assertThat(heard.words).contains("shared");
        assertThat(tracker.signIns).as("no repair while the other agent runs").hasSize(1);

        run(30);
        assertThat(tracker.tcpPort).isEqualTo(4_000);
        run(60);
        assertThat(tracker.signIns).hasSize(2);
    }

    @Test
    void a_port_that_a_sign_in_has_cleared_is_restored_and_one_that_the_user_has_changed_is_not() {
        run(15);
        tracker.tcpPort = 7_001;
        run(60);
        assertThat(tracker.tcpPort).isEqualTo(7_001);

        tracker.tcpPort = 0;
        run(30);
        assertThat(tracker.tcpPort).isEqualTo(4_000);
    }

    @Test
    void a_restored_tracker_learns_the_version_by_one_new_sign_in() {
        run(120);
        assertThat(tracker.signIns).hasSize(1);

        tracker.isRecordedAsOld = true;
        run(120);

        assertThat(heard.words).doesNotContain("refused", "lost");
        assertThat(tracker.signIns).hasSize(2);
    }

    @Test
    void a_refused_release_is_told_once_even_after_an_outage_and_goes_on_when_it_is_welcome() throws Exception {
        run(30);
        tracker.down = gone();
        run(30);
        tracker.down = problem(503, "agent-too-old");
        run(600);
        assertThat(heard.words).containsOnlyOnce("refused").doesNotContain("back");
        assertThatThrownBy(loop::failIfUpgradeIsDue).hasMessage(tracker.down.getMessage());

        tracker.down = null;
        run(120);

        assertThat(heard.words).contains("back");
        loop.failIfUpgradeIsDue();
    }

    @Test
    void when_others_are_answered_it_signs_in_at_once_whatever_it_waits_for_a_tracker_that_seemed_away() {
        tracker.down = gone();
        run(100);
        tracker.down = null;
        int before = tracker.signIns.size();

        loop.askForToken();
        loop.step();

        assertThat(tracker.signIns).hasSize(before + 1);
        assertThat(heard.words).endsWith("signed in", "back");
        assertThat(loop.isTokenDue()).isFalse();
    }

    @Test
    void nobody_waits_for_a_token_while_the_tracker_wants_to_be_left_alone() {
        tracker.down = new TrackerProblemException(429, "too-many-requests", "later", List.of(), 60_000, null, null);
        run(1);
        int before = tracker.signIns.size();

        loop.askForToken();
        assertThat(loop.isTokenDue()).isTrue();
        loop.step();

        assertThat(tracker.signIns).hasSize(before);
        assertThat(loop.isTokenDue()).isFalse();
    }

    @Test
    void nobody_waits_for_another_token_where_this_one_turns_out_to_be_good() {
        run(5);

        loop.askForToken();
        loop.step();

        assertThat(tracker.signIns).hasSize(1);
        assertThat(loop.isTokenDue()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void whatever_happens_the_tracker_knows_what_is_held_soon_after_things_are_well_again(long seed) {
        Random random = new Random(seed);
        loop = newLoop(seed);
        TreeMap<String, ContentId> held = new TreeMap<>();
        for (int i = 0; i < 300; i++) {
            tracker.losesAnswers = random.nextInt(4) == 0;
            switch (random.nextInt(8)) {
                case 0 -> tracker.down = gone();
                case 1 -> tracker.down = problem(503, "store-unavailable");
                case 2, 3 -> tracker.down = null;
                case 4 -> tracker.isTokenGood = false;
                case 5 -> {
                    tracker.holdings.clear();
                    tracker.epoch = 0;
                    tracker.sequence = 0;
                }
                default -> change(random, held);
            }
            run(random.nextInt(1, 20));
        }
        tracker.down = null;
        tracker.losesAnswers = false;
        run(120);

        assertThat(tracker.holdings.keySet())
                .as("seed %d", seed)
                .extracting(ContentId::toString)
                .containsExactlyElementsOf(held.keySet());
    }

    private void change(Random random, TreeMap<String, ContentId> held) {
        byte[] root = new byte[Digest.BYTES];
        root[0] = (byte) random.nextInt(6);
        ContentId content = new ContentId(Digest.of(root), ChunkLayout.standard(1_000));
        if (random.nextBoolean()) {
            announcer.hold(content, ChunkSet.all(1));
            held.put(content.toString(), content);
        } else {
            announcer.drop(content);
            held.remove(content.toString());
        }
    }

    @Test
    void each_new_cause_of_being_offline_is_told() {
        tracker.down = gone();
        run(2 * 86_400);
        tracker.down = null;
        tracker.refusal = problem(403, "join-secret-required");
        run(300);
        tracker.refusal = problem(403, "banned");
        run(300);
        tracker.down = gone();
        run(300);

        assertThat(heard.words).containsExactly("lost", "refused", "refused", "lost");
    }
}
