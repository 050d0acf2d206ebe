package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.member.TestUptime;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A jump of the tracker's clock stands for an outage in which every lease expired. */
@Tag("slow")
@Tag("rollouts")
class RolloutAfterOutageTest {
    @Test
    void the_first_subscriber_to_return_does_not_pass_a_gate_alone() {
        try (TestTracker tracker = TestTracker.borrow()) {
            TestPeer first = subscriber(tracker, "first", "ann/model:latest");
            TestPeer second = subscriber(tracker, "second", "ann/model:latest");
            TestRollout rollout = TestRollout.start(
                    TestPeer.registered(tracker.api(), "ann"), "model", 1, Map.of("together", "true"));

            tracker.clock().advance(Duration.ofMinutes(1));
            first.signIn(42_000, 42_001).is(201);
            rollout.report(first, "staged");

            assertThat(RolloutFixture.show(rollout.read().json(), "counts/offline", "phase"))
                    .isEqualTo("1 staging");

            second.signIn(42_000, 42_001).is(201);
            rollout.report(second, "staged");
            assertThat(rollout.read().text("phase")).isEqualTo("released");
        }
    }

    @Test
    void a_rollout_that_starts_right_after_an_outage_waits_for_those_not_back_yet() {
        try (TestTracker tracker = TestTracker.borrow()) {
            TestPeer first = subscriber(tracker, "first", "ann/site:latest");
            TestPeer second = subscriber(tracker, "second", "ann/site:latest");

            tracker.clock().advance(Duration.ofMinutes(1));
            first.signIn(42_000, 42_001).is(201);
            TestRollout rollout =
                    TestRollout.start(TestPeer.registered(tracker.api(), "ann"), "site", 1, Map.of("together", "true"));
            rollout.report(first, "staged");
            assertThat(rollout.read().text("phase")).isEqualTo("staging");

            second.signIn(42_000, 42_001).is(201);
            rollout.report(second, "staged");
            assertThat(rollout.read().text("phase")).isEqualTo("released");
        }
    }

    @Test
    void a_canary_rollout_right_after_an_outage_counts_those_not_back_yet() {
        try (TestTracker tracker = TestTracker.borrow()) {
            TestPeer first = subscriber(tracker, "first", "ann/app:latest");
            TestPeer second = subscriber(tracker, "second", "ann/app:latest");

            tracker.clock().advance(Duration.ofMinutes(1));
            first.signIn(42_000, 42_001).is(201);
            TestRollout rollout =
                    TestRollout.start(TestPeer.registered(tracker.api(), "ann"), "app", 1, Map.of("canary", "2"));
            rollout.report(first, "live");
            assertThat(rollout.read().text("phase")).isEqualTo("canary");

            second.signIn(42_000, 42_001).is(201);
            rollout.report(second, "live");
            assertThat(rollout.read().text("phase")).isEqualTo("released");
        }
    }

    @Test
    void a_version_without_copies_may_still_have_holders_after_an_outage() {
        try (TestTracker tracker = TestTracker.borrow()) {
            subscriber(tracker, "first", "ann/data:latest");
            TestRollout rollout = TestRollout.start(TestPeer.registered(tracker.api(), "ann"), "data", 1, Map.of());

            tracker.clock().advance(Duration.ofMinutes(1));

            assertThat(RolloutFixture.show(rollout.read().json(), "completeCopies", "recovering"))
                    .isEqualTo("0 true");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_move_or_a_retry_right_after_an_outage_awaits_those_that_may_reconnect(boolean isRetry) {
        String name = isRetry ? "retried" : "moved";
        try (TestTracker tracker = TestTracker.borrow()) {
            TestPeer first = subscriber(tracker, "first", "ann/" + name + ":latest");
            TestPeer late = subscriber(tracker, "late", "ann/" + name + ":latest");
            TestPeer gone = subscriber(tracker, "gone", "ann/" + name + ":latest");
            TestPeer ann = TestPeer.registered(tracker.api(), "ann");
            TestRollout rollout = TestRollout.start(ann, name, 1, Map.of());
            tracker.clock().advance(Duration.ofSeconds(32));
            first.signIn(42_000, 42_001).is(201);

            if (isRetry) rollout.retry(ann.api()).is(200);
            else rollout = TestRollout.start(ann, name, 2, Map.of());
            int attempt = isRetry ? 1 : 0;
            rollout.report(first, "live", "attempt", attempt);
            assertThat(progress(rollout)).isEqualTo("running 2");

            late.signIn(42_000, 42_001).is(201);
            assertThat(progress(rollout)).isEqualTo("running 2");
            TestUptime.pass(tracker, Duration.ofSeconds(31));
            assertThat(progress(rollout)).isEqualTo("running 1");
            assertThat(RolloutFixture.show(rollout.subscriber(gone), "required"))
                    .isEqualTo("false");

            late.signIn(42_000, 42_001).is(201);
            rollout.report(late, "live", "attempt", attempt);
            assertThat(progress(rollout)).isEqualTo("complete 0");
        }
    }

    private static String progress(TestRollout rollout) {
        return RolloutFixture.show(rollout.read().json(), "status", "pending");
    }

    private static TestPeer subscriber(TestTracker tracker, String name, String reference) {
        TestPeer peer = TestPeer.registered(tracker.api(), name);
        TestRollout.subscribe(peer, reference).is(204);
        return peer;
    }
}
