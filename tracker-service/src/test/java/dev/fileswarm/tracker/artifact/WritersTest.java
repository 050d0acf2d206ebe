package dev.fileswarm.tracker.artifact;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists of writers, and what a writer may do, over the wire. */
@Tag("slow")
@Tag("members")
class WritersTest {
    private TestPeer ann;
    private TestPeer ci;
    private String model;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    @BeforeEach
    void register() {
        register(tracker());
    }

    @Test
    void a_writer_creates_an_artifact_that_belongs_to_the_owner_and_outlives_the_writer() {
        version(1).by(ci).publish().isProblem(403, "not-allowed");
        setWriters("model", 1, List.of(entry(ci))).is(200);

        Api.Answer published = version(1).by(ci).publish().is(201);
        deregister(ci);

        assertThat(published.text("owner")).isEqualTo(ann.name());
        assertThat(published.text("ownerKey")).isEqualTo(ann.key());
        Api.Answer latest = ann.api().get(model + "/tags/latest").is(200);
        assertThat(latest.at("/attributes/writer")).isEqualTo(ci.name());
        assertThat(latest.at("/version/attributes/writer")).isEqualTo(ci.name());
        ann.api().delete(model).is(204);
    }

    @Test
    void a_writer_moves_tags_and_retries_but_removes_nothing_and_lists_nobody() {
        TestVersion first = version(1);
        first.publish().is(201);
        String retry = "/api/v1/rollouts/" + ann.name() + "/model/latest/retry";
        ci.api().post(retry, null).isProblem(403, "not-allowed");
        setWriters("model", 1, List.of(entry(ci))).is(200);

        first.by(ci).moveTag("stable", 2).is(200);
        ci.api().post(retry, null).is(200);

        for (String path : List.of("", "/versions/1", "/tags/stable"))
            ci.api().delete(model + path).isProblem(403, "not-allowed");
        ci.api()
                .send("PUT", model + "/writers", list(ci, "model", 2, List.of()))
                .isProblem(403, "not-allowed");
        TestVersion.of(ann, "other", 1).by(ci).publish().isProblem(403, "not-allowed");
    }

    @Test
    void a_record_must_name_its_writer_and_the_owners_must_name_none() {
        setWriters("model", 1, List.of(entry(ci))).is(200);
        TestVersion first = version(1);

        first.by(ci).withAttributes(Map.of()).publish().isProblem(400, "validation-failed");
        first.withAttributes(Map.of("writer", ci.name())).publish().isProblem(400, "validation-failed");
        first.by(ci).send(first.by(ci.withOtherKey()).request()).isProblem(403, "bad-signature");
        first.publish().is(201);
        ci.api()
                .send("PUT", model + "/tags/stable", first.by(ci).moveRequest("stable", 2, Map.of()))
                .isProblem(400, "validation-failed");
    }

    @Test
    void a_removed_writer_is_refused_and_the_older_list_cannot_be_put_back() {
        setWriters("model", 1, List.of(entry(ci))).is(200);
        version(1).by(ci).publish().is(201);
        List<Map<String, Object>> removed =
                List.of(body("name", ci.name(), "key", ci.key(), "lastNumber", 1, "lastCounter", 1));

        setWriters("model", 2, removed).is(200);

        setWriters("model", 2, removed).is(200);
        setWriters("model", 1, List.of(entry(ci))).isProblem(409, "version-conflict");
        version(2).by(ci).publish().isProblem(403, "not-allowed");
        assertThat(tracker().api().get(model + "/writers").is(200).json().get("writers"))
                .isEqualTo(Api.JSON.valueToTree(removed));
    }

    @Test
    void a_malformed_or_wrongly_signed_list_changes_nothing() {
        ann.api()
                .send("PUT", model + "/writers", list(ci, "model", 1, List.of()))
                .isProblem(403, "bad-signature");
        ann.api()
                .send("PUT", model + "/writers", list(ann, "other", 1, List.of()))
                .isProblem(403, "bad-signature");
        setWriters("model", 1, List.of(body("name", "ci", "key", "short"))).isProblem(400, "validation-failed");
        setWriters("model", 1, List.of(body("name", "ci", "key", ci.key(), "lastNumber", 1)))
                .isProblem(400, "validation-failed");

        ann.api().get(model + "/writers").isProblem(404, "writers-not-found");
    }

    @Test
    void the_next_holder_of_a_writers_or_an_owners_name_inherits_nothing() {
        setWriters("model", 5, List.of(entry(ci))).is(200);
        deregister(ci);
        ci = TestPeer.registered(tracker().api(), ci.name());
        version(1).by(ci).publish().isProblem(403, "not-allowed");

        setWriters("model", 6, List.of(entry(ci))).is(200);
        deregister(ann);
        ci.api().get(model + "/writers").isProblem(404, "unknown-peer");
        ann = TestPeer.registered(tracker().api(), ann.name());

        version(1).by(ci).publish().isProblem(403, "not-allowed");
        ci.api().get(model + "/writers").isProblem(404, "writers-not-found");
        setWriters("model", 1, List.of()).is(200);
    }

    @Test
    void a_writers_versions_and_the_lists_count_against_the_owners_quotas() {
        try (TestTracker limited = tracker()
                .another(Map.of("fileswarm.limits.artifacts-per-peer", 1, "fileswarm.limits.versions-per-peer", 1))) {
            register(limited);
            setWriters("model", 1, List.of(entry(ci))).is(200);
            version(1).by(ci).publish().is(201);

            version(2).publish().isProblem(429, "too-many");
            setWriters("other", 1, List.of()).isProblem(429, "too-many");
            setWriters("model", 2, List.of()).is(200);
            TestVersion.of(ci, "own", 1).publish().is(201);
        }
    }

    @Test
    void a_member_writes_with_a_proved_key_until_it_signs_out() {
        TestPeer key = TestPeer.unregistered(tracker().api(), "deploy");
        setWriters("model", 1, List.of(entry(key))).is(200);
        publishWith(key, 1).isProblem(403, "not-allowed");

        prove(TestWriters.proof(ci, key)).is(204);
        assertThat(publishWith(key, 1).is(201).at("/attributes/writer")).isEqualTo("deploy");

        ci.api().delete("/api/v1/sessions/current").is(204);
        ci.signIn(0, 0).is(201);
        publishWith(key, 2).isProblem(403, "not-allowed");
    }

    @Test
    void a_proof_serves_only_its_member_and_only_while_the_key_is_listed() {
        TestPeer key = TestPeer.unregistered(tracker().api(), "deploy");
        setWriters("model", 1, List.of(entry(key))).is(200);
        prove(TestWriters.proof(ann, key)).isProblem(403, "bad-signature");
        prove(TestWriters.proof(ci, key)).is(204);

        setWriters("model", 2, List.of(body("name", key.name(), "key", key.key(), "lastNumber", 0, "lastCounter", 0)))
                .is(200);

        publishWith(key, 1).isProblem(403, "not-allowed");
    }

    private Api.Answer prove(Map<String, Object> proof) {
        return ci.api().send("PUT", "/api/v1/sessions/current/writer-key", proof);
    }

    private Api.Answer publishWith(TestPeer key, long number) {
        return ci.api().post(model + "/versions", version(number).by(key).request());
    }

    private void register(TestTracker at) {
        ann = TestPeer.registered(at.api(), TestPeer.freshName("ann"));
        ci = TestPeer.registered(at.api(), TestPeer.freshName("CI"));
        model = TestVersion.path(ann.name(), "model");
    }

    private static void deregister(TestPeer peer) {
        peer.api().delete("/api/v1/peers/" + peer.name()).is(204);
    }

    private TestVersion version(long number) {
        return TestVersion.of(ann, "model", number);
    }

    private static Map<String, Object> entry(TestPeer writer) {
        return body("name", writer.name(), "key", writer.key());
    }

    private Api.Answer setWriters(String name, long counter, List<Map<String, Object>> writers) {
        return ann.api()
                .send("PUT", TestVersion.path(ann.name(), name) + "/writers", list(ann, name, counter, writers));
    }

    private Map<String, Object> list(TestPeer signer, String name, long counter, List<Map<String, Object>> writers) {
        return TestWriters.request(ann, signer, name, counter, writers);
    }
}
