package dev.fileswarm.tracker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.SignatureVectors;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

public class MirrorRecordsTest {
    public static final String PATH = "/api/v1/mirror-records";

    private static final String CONTENT = "ab".repeat(32) + "-9";

    TestTracker tracker() {
        return TestTracker.shared();
    }

    /** A request with one record. */
    public static Map<String, Object> request(TestPeer mirror, String kind, String name, long time) {
        String repository = kind.equals("patterns") ? "*" : "hf://" + mirror.name();
        return Map.of(
                "items",
                List.of(Map.of(
                        "kind",
                        kind,
                        "repository",
                        repository,
                        "name",
                        name,
                        "value",
                        CONTENT,
                        "path",
                        "a b.bin",
                        "discardedAt",
                        0,
                        "time",
                        time,
                        "key",
                        mirror.key(),
                        "signature",
                        "A".repeat(86))));
    }

    @Test
    void the_signed_fields_of_the_shared_vectors_come_back_unchanged() {
        TestPeer ann = register(tracker());
        assertThat(SignatureVectors.at("/mirrorRecords").values()).isNotEmpty().allSatisfy(vector -> {
            // The tracker requires the caller's key, and does not check the signature.
            JsonNode record = ((ObjectNode) vector.get("record").deepCopy()).put("key", ann.key());
            ann.api().post(PATH, Map.of("items", List.of(record))).is(204);

            String query = "?mirror=%s&kind=%s&repository=%s"
                    .formatted(
                            ann.name(),
                            record.get("kind").asString(),
                            record.get("repository").asString());
            JsonNode listed = ann.api().get(PATH + query).is(200).json().at("/items/0");

            assertThat(listed.properties()).containsAll(record.properties());
        });
    }

    @Test
    void the_newest_record_of_each_subject_is_listed_until_its_mirror_leaves() {
        TestPeer ann = register(tracker());
        for (long time : List.of(1, 3, 2)) publish(ann, "file", "a", time).is(204);
        publish(ann, "file", "b", 4).is(204);
        publish(ann, "revision", "main", 5).is(204);
        String files = PATH + "?repository=hf://" + ann.name();

        Api.Answer first = ann.api().get(files + "&limit=1").is(200);
        assertThat(first.at("/items/0/time")).isEqualTo("3");
        assertThat(names(files + "&after=" + first.text("next"))).containsExactly("b");
        assertThat(names(files + "&kind=revision&name=main&mirror=" + ann.name()))
                .containsExactly("main");
        assertThat(names(files + "&name=a&mirror=nobody")).isEmpty();

        tracker()
                .api()
                .as(tracker().operatorToken())
                .delete("/api/v1/peers/" + ann.name())
                .is(204);
        assertThat(names(files)).isEmpty();
    }

    @Test
    void a_member_publishes_only_with_its_own_key() {
        TestPeer ann = register(tracker());

        register(tracker()).api().post(PATH, request(ann, "file", "a", 1)).isProblem(400, "validation-failed");
        tracker().api().post(PATH, request(ann, "file", "a", 1)).is(401);
        publish(ann, "patterns", "second", 1).isProblem(400, "validation-failed");
    }

    @Test
    void the_quota_drops_the_oldest_records_but_not_the_patterns() {
        try (TestTracker limited = tracker().another(Map.of("fileswarm.limits.mirror-records-per-peer", 3))) {
            TestPeer ann = register(limited);
            publish(ann, "patterns", "*", 1).is(204);
            for (long time : List.of(3, 2, 4))
                publish(ann, "file", "at" + time, time).is(204);

            assertThat(names(PATH + "?mirror=" + ann.name())).containsExactly("at3", "at4");
            assertThat(names(PATH + "?kind=patterns&mirror=" + ann.name())).containsExactly("*");
        }
    }

    private static TestPeer register(TestTracker tracker) {
        return TestPeer.registered(tracker.api(), TestPeer.freshName("mirror"));
    }

    private static Api.Answer publish(TestPeer mirror, String kind, String name, long time) {
        return mirror.api().post(PATH, request(mirror, kind, name, time));
    }

    private List<String> names(String path) {
        return tracker()
                .api()
                .get(path)
                .is(200)
                .json()
                .path("items")
                .valueStream()
                .map(item -> item.path("name").asString())
                .toList();
    }
}
