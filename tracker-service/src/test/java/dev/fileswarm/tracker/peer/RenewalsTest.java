package dev.fileswarm.tracker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is written down a moment after it was answered. */
class RenewalsTest {
    private static final CallerHost HOST = CallerHost.of("127.0.0.1");

    private final TestTracker tracker = TestTracker.shared();
    private final Peers peers = tracker.bean(Peers.class);
    private final TestPeer ann = TestPeer.registered(tracker.api(), TestPeer.freshName("ann"));
    private final PeerName name = new PeerName(ann.name());
    private final CallerSession session = Tokens.sessionOf(ann.token());

    private PeerDocument stored() {
        return tracker.bean(PeerStore.class).find(name).orElseThrow();
    }

    @Test
    void an_announcement_is_written_down_for_other_trackers_with_its_lease() {
        PeerDocument before = stored();
        HeartbeatAnswer answer = peers.announced(peers.announcer(Caller.of(name)), HOST, session, 7, 3);
        assertThat(answer.epoch()).isEqualTo(7);
        assertThat(answer.sequence()).isEqualTo(3);
        tracker.bean(Renewals.class).writeNoted();
        assertThat(stored().epoch()).isEqualTo(7);
        assertThat(stored().sequence()).isEqualTo(3);
        assertThat(stored().leaseUntil()).isAfterOrEqualTo(before.leaseUntil());
    }

    @Test
    void a_heartbeat_renews_the_lease_and_leaves_what_was_announced() {
        try (TestTracker own = TestTracker.borrow()) {
            TestPeer.registered(own.api(), ann.name());
            Peers others = own.bean(Peers.class);
            others.announced(others.announcer(Caller.of(name)), HOST, session, 7, 3);
            own.clock().advance(Duration.ofSeconds(10));
            Instant beforeRenewal = own.clock().instant();
            HeartbeatAnswer answer = others.heartbeat(name, HOST, session);
            own.bean(Renewals.class).writeNoted();
            PeerDocument now = own.bean(PeerStore.class).find(name).orElseThrow();
            assertThat(now.hasLease(beforeRenewal.plusSeconds(29))).isTrue();
            assertThat(List.of(answer.sequence(), now.sequence())).containsOnly(3L);
        }
    }

    @Test
    void an_announcement_that_is_repeated_renews_the_lease_too() {
        try (TestTracker own = TestTracker.borrow()) {
            TestPeer.registered(own.api(), ann.name());
            Peers others = own.bean(Peers.class);
            others.announced(others.announcer(Caller.of(name)), HOST, session, 7, 3);
            own.bean(Renewals.class).writeNoted();
            own.clock().advance(Duration.ofSeconds(10));
            Instant beforeRenewal = own.clock().instant();
            others.announced(others.announcer(Caller.of(name)), HOST, session, 7, 3);
            own.bean(Renewals.class).writeNoted();
            PeerDocument now = own.bean(PeerStore.class).find(name).orElseThrow();
            assertThat(now.hasLease(beforeRenewal.plusSeconds(29))).isTrue();
            assertThat(now.sequence()).isEqualTo(3);
        }
    }

    @Test
    void what_is_written_down_late_does_not_shorten_a_lease_that_was_renewed_since() {
        try (TestTracker own = TestTracker.borrow()) {
            TestPeer.registered(own.api(), ann.name());
            Peers others = own.bean(Peers.class);
            others.heartbeat(name, HOST, session);
            own.clock().advance(Duration.ofSeconds(20));
            Instant beforeRenewal = own.clock().instant();
            others.heartbeat(name, HOST, session);
            Instant renewed =
                    own.bean(PeerStore.class).recall(name).orElseThrow().leaseUntil();

            own.bean(Renewals.class).writeNoted();

            assertThat(own.bean(PeerStore.class).find(name).orElseThrow().leaseUntil())
                    .isAfter(beforeRenewal.plusSeconds(20))
                    .isEqualTo(renewed);
        }
    }

    @Test
    void a_token_that_is_remembered_a_moment_too_long_does_not_bring_back_who_signed_out() {
        ann.api().delete("/api/v1/sessions/current").is(204);
        assertThatThrownBy(() -> peers.heartbeat(name, HOST, session))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.code()).isEqualTo(ErrorCode.NOT_SIGNED_IN));
        assertThat(peers.online(Set.of(name))).isEmpty();
    }

    @Test
    void nobody_who_signed_out_meanwhile_is_brought_back_by_a_heartbeat() {
        PeerDocument before = stored();
        ann.api().delete("/api/v1/sessions/current").is(204);
        tracker.bean(Renewals.class).renew(before, HOST, null);
        tracker.bean(Renewals.class).writeNoted();
        assertThat(peers.online(Set.of(name))).isEmpty();
    }

    @Test
    void nobody_who_signed_out_meanwhile_is_brought_back() {
        Announcer announcer = peers.announcer(Caller.of(name));
        ann.api().delete("/api/v1/sessions/current").is(204);
        peers.announced(announcer, HOST, session, 7, 3);
        tracker.bean(Renewals.class).writeNoted();
        assertThat(peers.online(Set.of(name))).isEmpty();
    }

    @Test
    void whoever_has_little_left_of_a_lease_is_heard_of_at_once() {
        try (TestTracker own = TestTracker.borrow()) {
            TestPeer.registered(own.api(), ann.name());
            own.clock().advance(Duration.ofSeconds(15));
            Instant beforeRenewal = own.clock().instant();
            Peers others = own.bean(Peers.class);
            others.announced(others.announcer(Caller.of(name)), HOST, session, 7, 3);
            PeerDocument now = own.bean(PeerStore.class).find(name).orElseThrow();
            assertThat(now.hasLease(beforeRenewal.plusSeconds(20))).isTrue();
            assertThat(now.sequence()).isEqualTo(3);
        }
    }
}
