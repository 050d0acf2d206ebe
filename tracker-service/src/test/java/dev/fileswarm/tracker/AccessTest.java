package dev.fileswarm.tracker;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.contract.ContractCheck;
import dev.fileswarm.tracker.peer.signing.Cluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What a closed tracker shows, and to whom. */
@Tag("slow")
@Tag("members")
class AccessTest {
    /** What the tracker is, and how to become no stranger. */
    static final Set<String> FOR_STRANGERS =
            Set.of("getTracker", "createChallenge", "registerPeer", "signIn", "reviewSuccession", "replaceKey");

    private final TestTracker closed = TestTracker.sharedClosed();

    @Test
    void a_closed_tracker_says_what_it_is_and_nothing_else_to_strangers() {
        Api api = closed.api();
        assertThat(api.get("/api/v1/tracker").is(200).json().path("open").asBoolean(true))
                .isFalse();
        assertThat(answeredToStrangers(api)).isEqualTo(FOR_STRANGERS);
        api.get("/openapi").is(200);
        api.get("/v3/api-docs").is(200);
        api.get("/swagger-ui/index.html").is(200);
    }

    @Test
    void the_contract_names_the_operations_that_an_open_tracker_answers_without_a_token() {
        assertThat(ContractCheck.emitted().operations())
                .filteredOn(operation -> allowsAnonymous(operation.node().path("security")))
                .extracting(ContractCheck.Operation::id)
                .containsExactlyInAnyOrderElementsOf(
                        answeredToStrangers(TestTracker.shared().api()));
    }

    private static boolean allowsAnonymous(JsonNode security) {
        return security.isArray()
                && (security.isEmpty() || security.valueStream().anyMatch(JsonNode::isEmpty));
    }

    /** The operations that do not ask for a token first, whatever they say to the rest. */
    static Set<String> answeredToStrangers(Api api) {
        ContractCheck contract = ContractCheck.emitted();
        Set<String> answered = new TreeSet<>();
        for (ContractCheck.Operation operation : contract.operations()) {
            String path = operation.path().replaceAll("\\{\\w+}", "nobody");
            boolean hasBody = operation.node().has("requestBody");
            Api.Answer answer = api.send(operation.method(), path, hasBody ? Map.of() : null);
            if (answer.status() == 401) answer.isProblem(401, "not-signed-in");
            else answered.add(operation.id());
        }
        return answered;
    }

    /** It would outlive the tracker that gave it out, and be sent to the next one at that address. */
    @Test
    void swagger_ui_leaves_no_token_in_the_browser() {
        assertThat(closed.api()
                        .get("/openapi/swagger-config")
                        .is(200)
                        .json()
                        .path("persistAuthorization")
                        .asBoolean())
                .isFalse();
    }

    /** What the head of an answer tells is worth as much, and no more. */
    @Test
    void a_head_needs_a_token_where_its_get_does() {
        ContractCheck contract = ContractCheck.emitted();
        for (Api api : List.of(closed.api(), TestTracker.shared().api())) {
            for (ContractCheck.Operation operation : contract.operations()) {
                if (!operation.method().equals("GET")) continue;
                String path = operation.path().replaceAll("\\{\\w+}", "nobody");
                assertThat(api.send("HEAD", path, null).status())
                        .as("HEAD %s", path)
                        .isEqualTo(api.get(path).status());
            }
        }
    }

    @Test
    void a_tracker_that_is_told_no_names_answers_to_any() throws IOException {
        byte[] request = RawHttp.request("GET", "/api/v1/tracker", List.of("Host: tracker.example"), null);
        assertThat(RawHttp.send(closed.url(), request).status()).isEqualTo(200);
    }

    @Test
    void registering_at_a_closed_tracker_needs_its_secret_and_signing_in_does_not() {
        String name = TestPeer.freshName("ann");
        Api api = closed.api();
        api.post("/api/v1/peers", body("name", name)).isProblem(403, "join-secret-required");
        api.post("/api/v1/peers", body("name", name, "joinSecret", "wrong")).isProblem(403, "join-secret-wrong");
        TestPeer ann = TestPeer.unregistered(api, name);
        Map<String, Object> request = ann.registration(ann.challenge("register"), 0, 0);
        request.put("joinSecret", closed.bean(Cluster.class).joinSecret());
        String token = api.post("/api/v1/peers", request).is(201).text("token");
        api.as(token).get("/api/v1/peers").is(200);
        ann.signIn(0, 0).is(201);
    }

    @Test
    void all_trackers_of_a_store_have_one_identity() {
        try (TestTracker other = closed.another(Map.of())) {
            assertThat(other.bean(Cluster.class).joinSecret())
                    .isEqualTo(closed.bean(Cluster.class).joinSecret());
            assertThat(other.api().get("/api/v1/tracker").text("clusterKey"))
                    .isEqualTo(closed.api().get("/api/v1/tracker").text("clusterKey"));
            assertThat(other.api().get("/api/v1/tracker").text("trackerId"))
                    .isEqualTo(closed.api().get("/api/v1/tracker").text("trackerId"));
        }
    }

    @Test
    void health_and_metrics_have_a_port_of_their_own() {
        Api management = new Api(closed.managementUrl());
        management.get("/actuator/health/liveness").is(200);
        management.get("/actuator/health/readiness").is(200);
        assertThat(management.get("/actuator/prometheus").is(200).response().body())
                .contains("fileswarm_peers_online ");
        closed.api().get("/actuator/health").isProblem(404, "not-found");
        management.get("/actuator/env").is(404);
    }
}
