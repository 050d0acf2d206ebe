package dev.fileswarm.tracker.rollout;

import com.mongodb.client.model.Filters;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.data.mongodb.core.MongoOperations;
import tools.jackson.databind.JsonNode;

/** An owner, ann, on a tracker that other tests share, and helpers to give her subscribers. */
abstract class RolloutFixture {
    TestPeer ann;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    @BeforeEach
    void registerTheOwner() {
        ann = peer("ann");
    }

    TestPeer peer(String name) {
        return TestPeer.registered(tracker().api(), TestPeer.freshName(name));
    }

    /** A new peer that follows ann's {@code model:latest}. */
    TestPeer subscriber(String name) {
        TestPeer peer = peer(name);
        TestRollout.subscribe(peer, ann.name() + "/model:latest").is(204);
        return peer;
    }

    TestRollout start(long number, Map<String, String> strategy) {
        return TestRollout.start(ann, "model", number, strategy);
    }

    static void signOut(TestPeer peer) {
        peer.api().delete("/api/v1/sessions/current").is(204);
    }

    /** All items of a list, read in pages of two. */
    static List<JsonNode> all(Api api, String list) {
        return api.items(list, 2);
    }

    /** Some fields of a JSON object, by their pointers without the first slash, joined by spaces. An absent one is {@code -}. */
    static String show(JsonNode node, String... fields) {
        return Stream.of(fields)
                .map(field -> node.at("/" + field).asString("-"))
                .collect(Collectors.joining(" "));
    }

    static List<String> show(List<JsonNode> nodes, String... fields) {
        return nodes.stream().map(node -> show(node, fields)).toList();
    }

    /** The store's documents in a collection whose field starts with a text. */
    long stored(String collection, String field, String prefix) {
        return tracker()
                .bean(MongoOperations.class)
                .getCollection(collection)
                .countDocuments(Filters.regex(field, "^" + prefix));
    }
}
