package dev.fileswarm.tracker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.Releases;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.List;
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
    void challenges_make_old_agents_report_their_version() {
        JsonNode features = api.get("/api/v1/tracker").is(200).json().path("features");

        assertThat(features.valueStream().map(JsonNode::asString)).contains("agent-version");
        assertThat(ann.challenge("sign-in").is(201).json().path("features")).isEqualTo(features);
    }

    @Test
    void members_see_the_version_of_the_last_sign_in() {
        signIn(Releases.OLDEST).is(201);
        assertThat(ann.api().get(record).is(200).text("agentVersion")).isEqualTo(Releases.OLDEST);
        assertThat(heartbeat().text("agentVersion")).isEqualTo(Releases.OLDEST);
        assertThat(api.get(record).is(200).json().has("agentVersion")).isFalse();

        ann.signIn(0, 0).is(201);
        assertThat(ann.api().get(record).is(200).json().has("agentVersion")).isFalse();
        assertThat(heartbeat().json().get("agentVersion").asString()).isEmpty();
    }

    @Test
    void registering_stores_the_version() {
        TestPeer ben = TestPeer.unregistered(api, TestPeer.freshName("ben"));
        Map<String, Object> request = ben.registration(ben.challenge("register").is(201), 0, 0);
        request.put("agentVersion", "12.0.0-rc1");

        JsonNode session = api.post("/api/v1/peers", request).is(201).json();

        assertThat(session.at("/peer/agentVersion").asString()).isEqualTo("12.0.0-rc1");
    }

    @Test
    void an_old_agent_cannot_sign_in_and_is_told_what_to_upgrade() {
        assertThat(api.get("/api/v1/tracker").text("minVersion")).isEqualTo(Releases.OLDEST);
        assertThat(signIn("0.9.0").isProblem(503, "agent-too-old").text("detail"))
                .contains("'" + ann.name() + "'", "0.9.0", Releases.OLDEST, "Upgrade Fileswarm on that machine");
        assertThat(heartbeat().json().get("agentVersion").asString()).isEmpty();
    }

    @Test
    void an_old_agent_takes_no_name_and_uses_no_invitation() {
        TestInvitation invitation = TestInvitation.create(TestTracker.shared(), "uses", 1);
        TestPeer ben = TestPeer.unregistered(api, TestPeer.freshName("ben"));
        Map<String, Object> request = ben.registration(ben.challenge("register").is(201), 0, 0);
        request.put("joinSecret", invitation.secret());
        request.put("agentVersion", "0.9.0");

        api.post("/api/v1/peers", request).isProblem(503, "agent-too-old");

        api.get("/api/v1/peers/" + ben.name()).isProblem(404, "unknown-peer");
        request.put("agentVersion", Releases.OLDEST);
        api.post("/api/v1/peers", request).is(201);
    }

    @Test
    void the_session_of_an_old_agent_reads_but_changes_nothing_until_the_upgraded_one_signs_in() {
        try (TestTracker tracker = TestTracker.borrow()) {
            TestPeer web = TestPeer.registered(tracker.api(), "web");
            web.recordVersion(tracker, "0.9.0");
            tracker.clock().advance(Peers.LEASE.plusSeconds(1));
            Map<String, Map<String, Object>> requests = Map.of(
                    "/api/v1/peers/web/heartbeat", Map.of(),
                    "/api/v1/announcements",
                            Map.of("epoch", 1, "sequence", 1, "full", true, "announcements", List.of()),
                    "/api/v1/artifacts/web/site/versions", Map.of(),
                    "/api/v1/offers", Map.of(),
                    "/api/v1/subscriber-reports", Map.of("items", List.of()));

            requests.forEach((path, body) -> web.api().post(path, body).isProblem(503, "agent-too-old"));
            assertThat(web.api().get("/api/v1/peers/web").is(200).text("online"))
                    .isEqualTo("false");

            web.registerAsVersion(Releases.OLDEST).is(200);
            assertThat(tracker.api().get("/api/v1/peers/web").text("online")).isEqualTo("true");
            web.api().post("/api/v1/peers/web/heartbeat", Map.of()).is(200);
        }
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
