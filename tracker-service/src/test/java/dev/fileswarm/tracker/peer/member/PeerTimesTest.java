package dev.fileswarm.tracker.peer.member;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.Enrollment;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Presence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import tools.jackson.databind.JsonNode;

/** What time alone brings about, with a clock that the tests move. */
@Tag("slow")
@Tag("members")
class PeerTimesTest {
    private static final Map<String, Object> EXACT_CLOCK = Map.of("fileswarm.store.max-clock-skew", "2s");

    private static TestTracker tracker;

    /** Remembers what was told, and whether a peer that leaves was still known then. */
    static class Listener {
        final List<PeerEvent> events = new CopyOnWriteArrayList<>();
        final List<PeerName> knownWhenLeaving = new CopyOnWriteArrayList<>();
        volatile boolean failing;
        private final Peers peers;

        Listener(Peers peers) {
            this.peers = peers;
        }

        @EventListener
        void hear(PeerEvent event) {
            if (failing && event instanceof PeerEvent.Deregistered)
                throw new IllegalStateException("a listener that cannot drop what it keeps");
            if (event instanceof PeerEvent.Deregistered left
                    && peers.find(left.name()).isPresent()) knownWhenLeaving.add(left.name());
            events.add(event);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Listening {
        @Bean
        Listener listener(Peers peers) {
            return new Listener(peers);
        }
    }

    @BeforeAll
    static void start() {
        tracker = TestTracker.start(Map.of(), Listening.class);
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @BeforeEach
    void forget() {
        listener().events.clear();
    }

    @Test
    void a_peer_that_is_not_heard_of_for_thirty_seconds_is_offline_and_that_is_told_once() {
        TestPeer ann = newPeer();
        Sweeps.runFor(Duration.ofSeconds(20), tracker);
        heartbeat(ann).is(200);
        Sweeps.runFor(Duration.ofSeconds(20), tracker);
        assertThat(isOnline(ann)).isTrue();
        Sweeps.runFor(Duration.ofSeconds(11), tracker);
        assertThat(isOnline(ann)).isFalse();
        sweep();
        sweep();
        heartbeat(ann).is(200);
        heartbeat(ann).is(200);
        assertThat(isOnline(ann)).isTrue();
        PeerName name = new PeerName(ann.name());
        assertThat(listener().events.stream().filter(event -> event.name().equals(name)))
                .containsExactly(
                        new PeerEvent.Registered(name),
                        new PeerEvent.CameOnline(name),
                        new PeerEvent.WentOffline(name),
                        new PeerEvent.CameOnline(name));
    }

    @Test
    void a_nonce_lives_a_minute() {
        TestPeer ann = newPeer();
        Map<String, Object> answer = ann.signIn("sign-in", ann.challenge("sign-in"), 0, 0);
        tracker.clock().advance(Duration.ofSeconds(61));
        tracker.api().post("/api/v1/sessions", answer).isProblem(400, "challenge-expired");
    }

    @Test
    void a_token_lives_a_day_and_is_then_said_to_have_expired() {
        TestPeer ann = newPeer();
        tracker.clock().advance(Duration.ofHours(25));
        heartbeat(ann).isProblem(401, "token-expired");
        sweep();
        heartbeat(ann).isProblem(401, "token-expired");
        ann.at(ann.api()).signIn(0, 0).is(201);
        ann.signIn(0, 0).is(201);
        heartbeat(ann).is(200);
        String old = ann.token();
        tracker.clock().advance(Duration.ofHours(49));
        sweep();
        tracker.api().as(old).get("/api/v1/peers").isProblem(401, "not-signed-in");
    }

    /** Swagger UI sends the token that it was given, and without a key there is no other way to a new one. */
    @Test
    void a_token_that_is_good_no_more_keeps_nobody_from_registering() {
        String token = tracker.api()
                .post("/api/v1/peers", body("name", TestPeer.freshName("keyless")))
                .is(201)
                .text("token");
        tracker.clock().advance(Duration.ofHours(25));
        for (String old : List.of(token, "nobodys-token"))
            tracker.api()
                    .as(old)
                    .post("/api/v1/peers", body("name", TestPeer.freshName("keyless")))
                    .is(201);
    }

    @Test
    void a_running_trackers_operator_tokens_outlast_a_jump_of_its_clock() {
        String own = tracker.operatorToken();
        tracker.bean(Operators.class).admitShared("shared");

        tracker.clock().advance(Duration.ofHours(8));

        tracker.api().as(own).get("/api/v1/bans").is(200);
        tracker.api().as("shared").get("/api/v1/bans").is(200);
    }

    @Test
    void an_operators_token_ends_soon_after_its_tracker() {
        String operator;
        try (TestTracker other = tracker.another(Map.of())) {
            operator = other.operatorToken();
        }
        String own = tracker.operatorToken();
        tracker.clock().advance(Duration.ofMinutes(50));
        sweep();
        tracker.clock().advance(Duration.ofMinutes(50));
        tracker.api().as(operator).get("/api/v1/bans").isProblem(401, "not-signed-in");
        tracker.api().as(own).get("/api/v1/bans").is(200);
    }

    @Test
    void a_removal_that_comes_late_leaves_the_names_next_owner_alone() {
        TestPeer ann = newPeer();
        PeerDocument former =
                tracker.bean(PeerStore.class).find(new PeerName(ann.name())).orElseThrow();
        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);
        tracker.clock().advance(Duration.ofMillis(1));
        TestPeer next = ann.withOtherKey();
        next.register(0, 0).is(201);
        assertThat(tracker.bean(Removal.class).remove(former)).isFalse();
        heartbeat(next).is(200);
    }

    @Test
    void a_heartbeat_brings_a_fresh_credential_once_the_last_is_half_through() {
        TestPeer ann = newPeer();
        tracker.clock().advance(Duration.ofHours(11));
        assertThat(heartbeat(ann).is(200).json().has("credential")).isFalse();
        tracker.clock().advance(Duration.ofHours(2));
        JsonNode fresh = heartbeat(ann).is(200).json();
        assertThat(fresh.path("credential").asString("")).contains(".");
        assertThat(fresh.has("credentialExpiresAt")).isTrue();
        assertThat(heartbeat(ann).is(200).json().has("credential")).isFalse();
    }

    @Test
    void a_name_without_a_key_lapses_after_a_day_unused_and_one_with_a_key_does_not() {
        String name = TestPeer.freshName("keyless");
        Api owner = tracker.api()
                .as(tracker.api()
                        .post("/api/v1/peers", body("name", name))
                        .is(201)
                        .text("token"));
        TestPeer ann = newPeer();
        for (int i = 0; i < 3; i++) {
            tracker.clock().advance(Duration.ofHours(20));
            sweep();
            owner.get("/api/v1/peers").is(200);
        }
        tracker.clock().advance(Duration.ofHours(25));
        sweep();
        tracker.api().get("/api/v1/peers/" + name).isProblem(404, "unknown-peer");
        tracker.api().get("/api/v1/peers/" + ann.name()).is(200);
        assertThat(listener().events)
                .anyMatch(event ->
                        event instanceof PeerEvent.Deregistered && event.name().equals(new PeerName(name)));
    }

    @Test
    void others_drop_what_they_keep_of_a_peer_before_its_name_is_free() {
        TestPeer ann = newPeer();
        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);
        assertThat(listener().knownWhenLeaving).contains(new PeerName(ann.name()));
    }

    @Test
    void a_removal_that_failed_half_way_keeps_the_name_taken_and_is_finished_later() {
        TestPeer ann = newPeer();
        listener().failing = true;
        try {
            ann.api().delete("/api/v1/peers/" + ann.name()).isProblem(500, "internal");
        } finally {
            listener().failing = false;
        }
        ann.withOtherKey().register(0, 0).isProblem(409, "name-taken");
        ann.register(0, 0).isProblem(409, "name-taken");
        ann.signIn(0, 0).isProblem(404, "unknown-peer");
        tracker.clock().advance(Duration.ofMinutes(1));
        sweep();
        ann.withOtherKey().register(0, 0).is(201);
    }

    @Test
    void a_removal_that_failed_half_way_is_finished_by_whoever_asks_again() {
        TestPeer ann = newPeer();
        listener().failing = true;
        try {
            ann.api().delete("/api/v1/peers/" + ann.name()).isProblem(500, "internal");
        } finally {
            listener().failing = false;
        }
        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);
        ann.withOtherKey().register(0, 0).is(201);
    }

    @Test
    void a_tracker_whose_clock_is_off_is_not_ready() {
        try (TestTracker late = TestTracker.start(EXACT_CLOCK)) {
            Api health = new Api(late.managementUrl());
            health.get("/actuator/health/readiness").is(200);
            late.clock().advance(Duration.ofSeconds(5));
            JsonNode answer = health.get("/actuator/health/readiness").is(503).json();
            assertThat(answer.at("/components/store/details/clockSkewMillis").asLong())
                    .isLessThan(-2_000);
            health.get("/actuator/health/liveness").is(200);
        }
    }

    @Test
    void a_tracker_whose_clock_is_off_excuses_an_offline_machine_only_for_one_lease() {
        try (TestTracker fast = TestTracker.start(EXACT_CLOCK)) {
            Sweeps.runFor(Presence.LEASE.multipliedBy(2), fast);
            OutageGrace grace = fast.bean(OutageGrace.class);
            Instant now = fast.clock().instant();

            assertThat(grace.excuses(now.minusSeconds(3_600), now)).isFalse();
            assertThat(grace.upSince(now))
                    .as("it ends no soak, and counts no machine as lost")
                    .isEqualTo(now);
        }
    }

    @Test
    void a_tracker_whose_clock_is_off_ends_and_removes_nothing_of_the_others() {
        String keyless = TestPeer.freshName("keyless");
        tracker.api().post("/api/v1/peers", body("name", keyless)).is(201);
        try (TestTracker fast = tracker.another(EXACT_CLOCK)) {
            fast.clock().advance(Duration.ofDays(365));
            sweep(fast);
            assertThat(stored(keyless).online()).isTrue();
        }
    }

    @Test
    void leases_that_ended_long_before_the_last_sweep_are_not_looked_at_again() {
        Sweeps.runFor(Presence.LEASE, tracker); // ends the grace period that another test's clock jump began
        sweep();
        PeerStore peers = tracker.bean(PeerStore.class);
        Instant now = tracker.clock().instant();
        String justEnded = TestPeer.freshName("late");
        String longEnded = TestPeer.freshName("old");
        peers.insert(flaggedOnline(justEnded, now.minusSeconds(30)));
        peers.insert(flaggedOnline(longEnded, now.minusSeconds(3_600)));
        sweep();
        assertThat(stored(justEnded).online()).isFalse();
        assertThat(stored(longEnded).online()).isTrue();
    }

    @Test
    void after_a_sweep_that_was_left_out_all_leases_are_looked_at() {
        try (TestTracker late = TestTracker.start(EXACT_CLOCK)) {
            sweep(late);
            late.clock().advance(Duration.ofSeconds(5));
            sweep(late);
            String longEnded = TestPeer.freshName("old");
            PeerStore peers = late.bean(PeerStore.class);
            peers.insert(flaggedOnline(longEnded, late.clock().instant().minusSeconds(3_600)));

            late.clock().advance(Duration.ofSeconds(-5));
            sweep(late);

            assertThat(peers.find(new PeerName(longEnded)).orElseThrow().online())
                    .isFalse();
        }
    }

    private static PeerDocument flaggedOnline(String name, Instant leaseUntil) {
        return new PeerDocument(
                name,
                name,
                new byte[32],
                leaseUntil,
                leaseUntil,
                leaseUntil,
                true,
                0,
                0,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                new Enrollment(null, false, null, null, null),
                null,
                null,
                null);
    }

    private static PeerDocument stored(String name) {
        return tracker.bean(PeerStore.class).find(new PeerName(name)).orElseThrow();
    }

    private static void sweep() {
        sweep(tracker);
    }

    private static void sweep(TestTracker tracker) {
        Sweeper sweeper = tracker.bean(Sweeper.class);
        sweeper.sweepPresence();
        sweeper.sweepRest();
    }

    private static Api.Answer heartbeat(TestPeer peer) {
        return peer.api().post("/api/v1/peers/" + peer.name() + "/heartbeat", Map.of());
    }

    private static boolean isOnline(TestPeer peer) {
        return tracker.api()
                .get("/api/v1/peers/" + peer.name())
                .is(200)
                .json()
                .path("online")
                .asBoolean();
    }

    private static Listener listener() {
        return tracker.bean(Listener.class);
    }

    private static TestPeer newPeer() {
        return TestPeer.registered(tracker.api(), TestPeer.freshName("peer"));
    }
}
