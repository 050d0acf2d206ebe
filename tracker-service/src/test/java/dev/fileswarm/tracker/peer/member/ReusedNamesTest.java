package dev.fileswarm.tracker.peer.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReusedNamesTest {
    private static final String PATH = "/api/v1/sessions/current/name-reuse";

    TestTracker start() {
        return TestTracker.start(Map.of());
    }

    @Test
    void a_name_with_a_new_key_is_told_which_earlier_agents_may_refuse_it() {
        try (TestTracker tracker = start()) {
            TestPeer.unregistered(tracker.api(), "earlier").register(4000, 0).is(201);
            TestPeer current = TestPeer.unregistered(tracker.api(), "current");
            Map<String, Object> registration =
                    new HashMap<>(current.registration(current.challenge("register"), 4001, 0));
            registration.put("agentVersion", "0.3.0");
            tracker.api().post("/api/v1/peers", registration).is(201);
            TestPeer node = TestPeer.registered(tracker.api(), "node");

            node.api().delete("/api/v1/peers/node").is(204);
            node.register(0, 0).is(201);
            assertThat(node.api().get(PATH).is(200).json().get("reused").asBoolean())
                    .isFalse();

            node.api().delete("/api/v1/peers/node").is(204);
            TestPeer reinstalled = TestPeer.registered(tracker.api(), "node");
            assertThat(reinstalled.api().get(PATH).is(200).json().get("earlierAgents"))
                    .isEqualTo(Api.JSON.valueToTree(List.of("earlier")));
        }
    }
}
