package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rollout above the size at which changes are coalesced and records are cached. */
@Tag("slow")
@Tag("rollouts")
class LargeRolloutTest {
    @Test
    void it_advances_without_a_reader_and_a_failure_halts_it_at_once() {
        try (TestTracker tracker = TestTracker.borrow()) {
            List<TestPeer> fleet = IntStream.rangeClosed(0, Backlog.SMALL_ROLLOUT)
                    .mapToObj(i -> subscriber(tracker, "web" + i))
                    .toList();
            TestPeer first = subscriber(tracker, "first");
            TestPeer second = subscriber(tracker, "second");
            TestRollout rollout = TestRollout.start(
                    TestPeer.registered(tracker.api(), "ann"), "large", 1, Map.of("canary", "100%", "batch", "1"));

            rollout.report(first, "staged");
            await("the first may switch").until(() -> assignment(first).equals("canary true"));
            rollout.report(second, "staged");
            rollout.report(first, "live");
            await("the second may switch").until(() -> assignment(second).equals("canary true"));

            rollout.report(second, "failed");
            assertThat(assignment(first)).isEqualTo("halted false");
            assertThat(RolloutFixture.all(first.api(), rollout.path() + "/subscribers"))
                    .hasSize(fleet.size() + 2);
        }
    }

    private static TestPeer subscriber(TestTracker tracker, String name) {
        TestPeer peer = TestPeer.registered(tracker.api(), name);
        TestRollout.subscribe(peer, "ann/large:latest").is(204);
        return peer;
    }

    private static String assignment(TestPeer peer) {
        return RolloutFixture.show(peer.api().get("/api/v1/assignments").json().at("/items/0"), "phase", "maySwitch");
    }
}
