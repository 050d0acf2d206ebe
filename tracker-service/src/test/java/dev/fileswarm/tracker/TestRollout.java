package dev.fileswarm.tracker;

import static dev.fileswarm.tracker.Api.body;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A move of {@code latest}, as its publisher and its subscribers deal with it. Written from the contract alone. */
public record TestRollout(TestPeer owner, String name, long number, long counter) {

    /** Publishes a version under another tag, and moves {@code latest} to it with a strategy. */
    public static TestRollout start(TestPeer owner, String name, long number, Map<String, String> strategy) {
        TestVersion version =
                TestVersion.of(owner, name, number).withTag("upload").withCounter(2 * number - 1);
        version.publish().is(201);
        owner.api()
                .send("PUT", version.path() + "/tags/latest", version.moveRequest("latest", 2 * number, strategy))
                .is(200);
        return new TestRollout(owner, name, number, 2 * number);
    }

    /** Replaces a peer's subscriptions. Each is {@code OWNER/NAME:TAG}, with {@code *} for all names. */
    public static Api.Answer subscribe(TestPeer peer, String... subscriptions) {
        List<Map<String, Object>> items = Stream.of(subscriptions)
                .map(text -> text.split("[/:]", 3))
                .map(parts -> body("owner", parts[0], "name", parts[1].equals("*") ? null : parts[1], "tag", parts[2]))
                .toList();
        return peer.api().send("PUT", "/api/v1/subscriptions", body("items", items));
    }

    public static Api.Answer send(Api subscriber, List<Map<String, Object>> reports) {
        return subscriber.post("/api/v1/subscriber-reports", body("items", reports));
    }

    public String path() {
        return TestVersion.path(owner.name(), name).replace("/artifacts/", "/rollouts/") + "/latest";
    }

    /** A report of the first attempt. Further fields are added, or replace those. */
    public Map<String, Object> item(String state, Object... fields) {
        Map<String, Object> item = body(
                "owner", owner.name(), "name", name, "tag", "latest", "counter", counter, "attempt", 0, "state", state);
        item.putAll(body(fields));
        return item;
    }

    public void report(TestPeer subscriber, String state, Object... fields) {
        send(subscriber.api(), List.of(item(state, fields))).is(204);
    }

    /** The rollout as its owner reads it. */
    public Api.Answer read() {
        return owner.api().get(path()).is(200);
    }

    public List<JsonNode> subscribers() {
        return owner.api()
                .get(path() + "/subscribers?limit=1000")
                .is(200)
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    public JsonNode subscriber(TestPeer peer) {
        return subscribers().stream()
                .filter(one -> one.path("peer").asString().equals(peer.name()))
                .findFirst()
                .orElseThrow();
    }

    public Api.Answer retry(Api caller) {
        return caller.post(path() + "/retry", null);
    }
}
