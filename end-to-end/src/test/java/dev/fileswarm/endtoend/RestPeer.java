package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A keyless peer that is only a series of REST calls, for tests that need many peers or exact states. */
record RestPeer(String trackerUrl, String name, String token) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static RestPeer register(String trackerUrl, String name) {
        JsonNode session = new RestPeer(trackerUrl, name, "").send("POST", "/peers", Map.of("name", name));
        return new RestPeer(trackerUrl, name, session.path("token").asString());
    }

    /** Offers files that have these names and the size of their position in the list. */
    void offer(List<String> fileNames) {
        List<Map<String, String>> offers = IntStream.range(0, fileNames.size())
                .mapToObj(i -> Map.of("name", fileNames.get(i), "content", "%064x-%d".formatted(i + 1, i + 1)))
                .toList();
        send("POST", "/offers", Map.of("offers", offers));
    }

    void subscribe(String owner, String artifact) {
        send(
                "PUT",
                "/subscriptions",
                Map.of("items", List.of(Map.of("owner", owner, "name", artifact, "tag", "latest"))));
    }

    /** Renews the lease, and reports on the current attempt of the peer's only assignment. */
    void report(String state, Map<String, Object> details) {
        send("POST", "/peers/" + name + "/heartbeat", Map.of());
        JsonNode assignment = send("GET", "/assignments", Map.of()).at("/items/0");
        Map<String, Object> report = new HashMap<>(details);
        report.putAll(Map.of(
                "owner", assignment.at("/move/version/owner"),
                "name", assignment.at("/move/version/name"),
                "tag", assignment.at("/move/name"),
                "counter", assignment.at("/move/counter"),
                "attempt", assignment.at("/attempt"),
                "state", state));
        send("POST", "/subscriber-reports", Map.of("items", List.of(report)));
    }

    /** Opens the event stream as an agent of an earlier release does, and returns its lines. */
    Stream<String> events() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(trackerUrl + "/api/v1/events"))
                .header("Authorization", "Bearer " + token)
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofLines()).body();
    }

    JsonNode send(String method, String path, Map<String, ?> body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(trackerUrl + "/api/v1" + path));
        if (!token.isEmpty()) request.header("Authorization", "Bearer " + token);
        if (!method.equals("GET")) {
            request.header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
        }
        try {
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode())
                    .as("%s %s: %s", method, path, response.body())
                    .isBetween(200, 299);
            return JSON.readTree(response.body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
