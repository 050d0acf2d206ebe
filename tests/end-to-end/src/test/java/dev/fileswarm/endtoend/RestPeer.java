package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A peer that is only a series of REST calls, for tests that need many peers or exact states. */
record RestPeer(String trackerUrl, String name, String token) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static RestPeer register(String trackerUrl, String name) {
        return register(trackerUrl, Map.of("name", name));
    }

    static RestPeer register(String trackerUrl, Map<String, String> fields) {
        String name = fields.get("name");
        JsonNode session = new RestPeer(trackerUrl, name, "").send("POST", "/peers", fields);
        return new RestPeer(trackerUrl, name, session.path("token").asString());
    }

    static RestPeer registerWithKey(String trackerUrl, String name, Map<String, Object> fields)
            throws GeneralSecurityException {
        RestPeer stranger = new RestPeer(trackerUrl, name, "");
        JsonNode challenge = stranger.send("POST", "/challenges", Map.of("purpose", "register", "name", name));
        String nonce = challenge.path("nonce").asString();
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(keys.getPrivate());
        signature.update(String.join(
                        "\n",
                        "fileswarm/1 register",
                        challenge.path("trackerId").asString(),
                        name,
                        nonce,
                        "0",
                        "0")
                .getBytes(StandardCharsets.UTF_8));
        byte[] key = keys.getPublic().getEncoded();
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        Map<String, Object> request = new HashMap<>(fields);
        request.putAll(Map.of("name", name, "nonce", nonce, "tcpPort", 0, "udpPort", 0));
        request.put("key", base64.encodeToString(Arrays.copyOfRange(key, key.length - 32, key.length)));
        request.put("signature", base64.encodeToString(signature.sign()));
        return new RestPeer(
                trackerUrl,
                name,
                stranger.send("POST", "/peers", request).path("token").asString());
    }

    /** Offers files that have these names and the size of their position in the list. */
    void offer(List<String> fileNames) {
        List<Map<String, String>> offers = IntStream.range(0, fileNames.size())
                .mapToObj(i -> Map.of("name", fileNames.get(i), "content", "%064x-%d".formatted(i + 1, i + 1)))
                .toList();
        send("POST", "/offers", Map.of("offers", offers));
    }

    void subscribeToAllOf(String owner) {
        send("PUT", "/subscriptions", Map.of("items", List.of(Map.of("owner", owner, "tag", "latest"))));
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
        return lines("/events");
    }

    /** Sends a request that must succeed. */
    JsonNode send(String method, String path, Object body) {
        HttpResponse<String> response = request(method, path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isBetween(200, 299);
        return JSON.readTree(response.body());
    }

    /** Sends no body for null. */
    HttpResponse<String> request(String method, String path, Object body) {
        if (body == null || method.equals("GET"))
            return fetch(to(path).method(method, HttpRequest.BodyPublishers.noBody()));
        return fetch(to(path).header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
    }

    /** Opens an event stream. */
    Stream<String> lines(String path) throws IOException, InterruptedException {
        HttpResponse<Stream<String>> response = HTTP.send(to(path).build(), HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    static HttpResponse<String> fetch(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private HttpRequest.Builder to(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(trackerUrl + "/api/v1" + path));
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }
}
