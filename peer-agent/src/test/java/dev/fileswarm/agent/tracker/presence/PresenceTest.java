package dev.fileswarm.agent.tracker.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.offer.NewOffer;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import mockwebserver3.MockResponse;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A presence against a tracker over real sockets. */
@Tag("slow")
@Tag("transfers")
class PresenceTest {
    private static final PeerName ALICE = new PeerName("alice");
    private static final ContentId CONTENT =
            new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(1_000));

    private static final NewOffer OFFER = new NewOffer(CONTENT, "film.mkv", null);

    private final TestSigner signer = TestSigner.fresh();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private FakeTracker tracker;
    private TrackerClient client;
    private Presence presence;

    @BeforeEach
    void setUp() throws IOException {
        tracker = FakeTracker.start();
        CallPolicy policy =
                new CallPolicy(2, Duration.ofMillis(5), Duration.ZERO, Duration.ofMinutes(1), Duration.ofHours(1));
        client = new TrackerClient(
                List.of(TrackerAddress.parse(tracker.url())), TrackerProxy.DIRECT, policy, RetryListener.NONE);
        Presence.Identity identity =
                new Presence.Identity(ALICE, signer, new SignOn.ListenPorts(4_000, 0), () -> List.of("secret"), null);
        presence = Presence.start(client, identity, System.currentTimeMillis(), new Listener());
    }

    @AfterEach
    void tearDown() {
        presence.close();
        client.close();
        tracker.close();
    }

    private final class Listener implements PresenceListener {
        @Override
        public void signedIn(Session session) {
            heard.add("signed in");
        }

        @Override
        public void freshCredential(Lease lease) {}

        @Override
        public void renewed(Lease lease) {
            heard.add("renewed");
        }

        @Override
        public void lost(TrackerException why) {
            heard.add("lost: " + why.getMessage());
        }

        @Override
        public void back() {
            heard.add("back");
        }

        @Override
        public void refused(TrackerException why) {
            heard.add("refused: " + why.getMessage());
        }

        @Override
        public void sharedIdentity() {}

        @Override
        public void announcementRefused(ContentId content, TrackerProblemException why) {}
    }

    private void await(String word) throws InterruptedException {
        for (String next = ""; !next.startsWith(word); ) {
            next = heard.poll(20, TimeUnit.SECONDS);
            assertThat(next).as("waiting for \"%s\"", word).isNotNull();
        }
    }

    @Test
    void it_takes_the_name_signs_in_and_announces() throws InterruptedException {
        await("signed in");
        await("renewed");
        assertThat(tracker.peer("alice").fullAnnouncements).isEqualTo(1);

        presence.announcer().hold(CONTENT, ChunkSet.all(1));

        await("renewed");
        assertThat(tracker.peer("alice").holdings).containsOnlyKeys(CONTENT.toString());
    }

    @Test
    void when_the_tracker_has_forgotten_the_peer_it_registers_again_and_tells_what_it_holds()
            throws InterruptedException {
        await("signed in");
        presence.announcer().hold(CONTENT, ChunkSet.all(1));
        await("renewed");
        tracker.forgetPeers();

        presence.announcer().drop(CONTENT);
        presence.announcer().hold(CONTENT, ChunkSet.all(1));

        await("signed in");
        await("renewed");
        assertThat(tracker.peer("alice").holdings).containsOnlyKeys(CONTENT.toString());
    }

    @Test
    void signing_out_ends_the_lease_at_once() throws Exception {
        await("signed in");

        presence.signOut();

        assertThat(tracker.peer("alice").online).isFalse();
    }

    @Test
    @Timeout(60)
    void a_tracker_that_does_not_answer_is_not_waited_for_at_the_end() throws Exception {
        await("renewed");
        tracker.intercept(request -> new MockResponse.Builder()
                .onResponseStart(SocketEffect.Stall.INSTANCE)
                .build());

        long startNanos = System.nanoTime();
        presence.signOut();

        // The call's own time-out is an hour, so only the limit of the sign-out can have ended it.
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
    }

    /** The call's own time-out is an hour. */
    @Test
    @Timeout(60)
    void closing_breaks_off_a_call_that_has_no_answer() throws InterruptedException {
        await("renewed");
        CountDownLatch asked = new CountDownLatch(1);
        tracker.intercept(_ -> {
            asked.countDown();
            return new MockResponse.Builder()
                    .onResponseStart(SocketEffect.Stall.INSTANCE)
                    .build();
        });
        presence.check();
        asked.await();

        presence.close();

        assertThat(heard).noneMatch(word -> word.startsWith("lost"));
    }

    @Test
    void closing_says_nothing_of_a_lost_tracker() throws InterruptedException {
        await("renewed");
        tracker.close();

        presence.close();

        assertThat(heard).noneMatch(word -> word.startsWith("lost"));
    }

    @Test
    void a_ban_is_told_with_the_trackers_words() throws InterruptedException {
        await("renewed");
        tracker.ban("alice");

        presence.announcer().hold(CONTENT, ChunkSet.all(1));

        await("refused: banned");
    }

    @Test
    void a_call_that_comes_before_the_sign_in_waits_for_it() throws TrackerException {
        assertThat(client.offer(List.of(OFFER))).hasSize(1);
    }

    @Test
    void a_call_whose_token_has_ended_is_made_again_with_the_next() throws Exception {
        await("renewed");
        tracker.endTokens();

        assertThat(client.offer(List.of(OFFER))).hasSize(1);
    }

    @Test
    void a_call_does_not_wait_for_a_token_that_a_banned_peer_never_gets() throws InterruptedException {
        await("renewed");
        tracker.ban("alice");
        tracker.endTokens();
        presence.check();
        await("refused: banned");

        assertThatThrownBy(() -> client.offer(List.of(OFFER)))
                .isInstanceOfSatisfying(
                        TrackerProblemException.class,
                        problem -> assertThat(problem.isTokenEnded()).isTrue());
    }

    @Test
    void a_call_fails_as_in_an_outage_while_an_outage_delays_the_sign_in() throws Exception {
        await("renewed");
        tracker.intercept(request -> request.getUrl().encodedPath().endsWith("/challenges")
                ? FakeTracker.problem(503, "store-unavailable", "no")
                : null);
        tracker.endTokens();

        assertThatThrownBy(() -> client.offer(List.of(OFFER)))
                .isInstanceOf(TrackerUnreachableException.class)
                .hasMessageContaining("still signing in");
    }

    @Test
    void who_cannot_sign_in_looks_around_like_a_stranger() throws Exception {
        await("renewed");
        tracker.endTokens();
        tracker.intercept(request -> {
            boolean isSignIn = request.getUrl().encodedPath().endsWith("/challenges");
            boolean hasToken = request.getHeaders().get("Authorization") != null;
            if (isSignIn) return FakeTracker.problem(503, "store-unavailable", "no");
            return hasToken ? FakeTracker.problem(401, "token-expired", "no") : null;
        });

        assertThat(client.offers(OfferFilter.ALL, null, 10).items()).isEmpty();
    }
}
