package dev.fileswarm.tracker.peer.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.Presence;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EphemeralSubscribersTest {
    @Test
    void a_rollout_drops_one_that_has_left_and_halts_when_the_lease_of_a_canary_ends() {
        try (TestTracker tracker = TestTracker.start(Map.of())) {
            tracker.clock().stop(); // or a stall between two sweeps would count as an outage
            TestInvitation invitation = TestInvitation.create(tracker, "ephemeral", true, "uses", 2);
            TestPeer web = TestPeer.registered(tracker.api(), "web");
            TestPeer stopped = invitation.join("stopped");
            TestPeer crashed = invitation.join("crashed");
            for (TestPeer peer : List.of(web, stopped, crashed))
                TestRollout.subscribe(peer, "ann/model:latest").is(204);
            TestRollout rollout = TestRollout.start(
                    TestPeer.registered(tracker.api(), "ann"), "model", 1, Map.of("canary", "3", "batch", "1"));
            rollout.report(web, "live");
            rollout.report(crashed, "staged");

            stopped.api().delete("/api/v1/sessions/current").is(204);
            assertThat(totals(rollout)).containsExactly("2", "0", "running");

            Sweeps.runFor(Presence.LEASE.plusSeconds(5), tracker);
            assertThat(totals(rollout)).containsExactly("1", "1", "failed");
            await("the metrics drop the lost canary")
                    .until(() -> new Api(tracker.managementUrl())
                            .get("/actuator/prometheus")
                            .response()
                            .body()
                            .contains("fileswarm_subscriber_states{state=\"staged\"} 0"));
            assertThat(rollout.subscribers()).hasSize(1);
            assertThat(rollout.read().json().has("recovering")).isFalse();
        }
    }

    private static List<String> totals(TestRollout rollout) {
        return Stream.of("subscribers", "lost", "status")
                .map(rollout.read()::text)
                .toList();
    }
}
