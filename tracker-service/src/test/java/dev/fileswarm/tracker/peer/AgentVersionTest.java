package dev.fileswarm.tracker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class AgentVersionTest {
    private final Api api = TestTracker.shared().api();
    private final TestPeer ann = TestPeer.registered(api, TestPeer.freshName("ann"));
    private final String record = "/api/v1/peers/" + ann.name();

    @Test
    void the_tracker_and_its_challenges_list_the_feature() {
        JsonNode features = api.get("/api/v1/tracker").is(200).json().path("features");

        assertThat(features.valueStream().map(JsonNode::asString)).contains("agent-version");
        assertThat(ann.challenge("sign-in").is(201).json().path("features")).isEqualTo(features);
    }

    @Test
    void members_see_the_version_of_the_last_sign_in() {
        signIn("0.3.0").is(201);
        assertThat(ann.api().get(record).is(200).text("agentVersion")).isEqualTo("0.3.0");
        assertThat(heartbeat().text("agentVersion")).isEqualTo("0.3.0");
        assertThat(api.get(record).is(200).json().has("agentVersion")).isFalse();

        ann.signIn(0, 0).is(201); // a downgraded agent
        assertThat(ann.api().get(record).is(200).json().has("agentVersion")).isFalse();
        assertThat(heartbeat().json().get("agentVersion").asString()).isEmpty();
    }

    @Test
    void registering_stores_the_version() {
        TestPeer ben = TestPeer.unregistered(api, TestPeer.freshName("ben"));
        Map<String, Object> request = ben.registration(ben.challenge("register").is(201), 0, 0);
        request.put("agentVersion", "0.4.0-rc1");

        JsonNode session = api.post("/api/v1/peers", request).is(201).json();

        assertThat(session.at("/peer/agentVersion").asString()).isEqualTo("0.4.0-rc1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0.3 beta", "0.3.0\n"})
    void a_malformed_version_is_refused(String version) {
        signIn(version).isProblem(400, "validation-failed");
    }

    private Api.Answer signIn(String version) {
        Map<String, Object> request =
                ann.signIn("sign-in", ann.challenge("sign-in").is(201), 0, 0);
        request.put("agentVersion", version);
        return api.post("/api/v1/sessions", request);
    }

    private Api.Answer heartbeat() {
        return ann.api().post(record + "/heartbeat", Map.of()).is(200);
    }
}
