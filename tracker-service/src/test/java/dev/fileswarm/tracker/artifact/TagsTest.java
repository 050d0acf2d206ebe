package dev.fileswarm.tracker.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.InParallel;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Peers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import tools.jackson.databind.JsonNode;

/** Moving and removing tags, and removing versions, over the wire. Each test starts with v1, and v2 as latest. */
@Tag("slow")
@Tag("artifacts")
class TagsTest {
    private TestPeer ann;
    private TestVersion first;
    private TestVersion second;
    private String model;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    @BeforeEach
    void publishTwoVersions() {
        ann = TestPeer.registered(tracker().api(), TestPeer.freshName("ann"));
        first = version(1);
        second = version(2);
        model = first.path();
        first.publish().is(201);
        second.publish().is(201);
    }

    @Test
    void a_publish_and_a_move_change_only_their_own_tag() {
        version(3).withTag("1.0-rc_1").publish().is(201);
        first.moveTag("stable", 4).is(200);
        assertThat(tags()).containsExactly("1.0-rc_1=3", "latest=2", "stable=1");

        first.moveTag("latest", 5).is(200);

        assertThat(tags()).containsExactly("1.0-rc_1=3", "latest=1", "stable=1");
        String next = ann.api().get(model + "/tags?limit=2").text("next");
        assertThat(read("/tags?after=" + next).get("items")).containsExactly(read("/tags/stable"));
    }

    @Test
    void a_move_is_read_back_with_its_attributes_and_may_be_repeated() {
        Map<String, Object> request = first.moveRequest("stable", 3, Map.of("id", "é", "canary", "5%"));
        JsonNode moved = put(ann.api(), "stable", request).is(200).json();

        assertThat(moved.at("/attributes/id").asString()).isEqualTo("é");
        assertThat(read("/tags/stable")).isEqualTo(moved);
        assertThat(put(ann.api(), "stable", request).is(200).json()).isEqualTo(moved);
    }

    @Test
    void a_tombstone_is_small_and_expires_without_freeing_its_number() {
        MongoOperations mongo = tracker().bean(MongoOperations.class);
        Query tombstone = Query.query(Criteria.where("_id")
                .is(ArtifactIds.versionKey(ArtifactIds.of(new PeerName(ann.name()), first.name()), 1)));
        ann.api().delete(model + "/versions/1").is(204);
        assertThat(mongo.findOne(tombstone, Document.class, VersionStore.VERSIONS))
                .doesNotContainKeys("body", "tag")
                .containsEntry("signature", "");
        first.publish().isProblem(409, "version-conflict");

        tracker().bean(ArtifactRemoval.class).sweep();
        assertThat(read("/sequence?removedFrom=1").at("/removed/versions")).hasSize(1);

        mongo.updateFirst(tombstone, Update.update("time", Instant.EPOCH), VersionDocument.class);
        tracker().bean(ArtifactRemoval.class).sweep();
        assertThat(mongo.exists(tombstone, VersionDocument.class)).isFalse();
        first.publish().isProblem(409, "version-conflict");
        assertThat(tags()).containsExactly("latest=2");
    }

    @Test
    void the_sequence_tells_removed_versions_from_numbers_that_the_store_never_had() {
        String tree = read("/versions/1").get("tree").asString();
        version(5).publish().is(201);
        ann.api().delete(model + "/versions/1").is(204);

        assertThat(read("/sequence?removedFrom=1").get("removed"))
                .hasToString("{\"through\":0,\"versions\":[{\"number\":1,\"tree\":\"" + tree + "\"}]}");
        assertThat(read("/sequence?removedFrom=2").at("/removed/versions")).hasToString("[]");

        ann.api().delete(model).is(204);
        assertThat(read("/sequence?removedFrom=" + Long.MAX_VALUE).get("removed"))
                .hasToString("{\"through\":5,\"versions\":[]}");
    }

    @Test
    void a_malformed_strategy_is_refused() {
        Map<String, List<String>> malformed = Map.of(
                "canary", List.of("", "0", "0%", "101%", "-1", "1.5", "01", "all", "9999999999"),
                "together", List.of("false", "yes"),
                "previous", List.of("0", "v1"));

        malformed.forEach((key, values) ->
                values.forEach(value -> put(ann.api(), "stable", first.moveRequest("stable", 3, Map.of(key, value)))
                        .isProblem(400, "validation-failed")
                        .names("attributes." + key)));

        assertThat(tags()).containsExactly("latest=2");
    }

    @Test
    void an_earlier_request_neither_moves_a_tag_back_nor_restores_it() {
        first.moveTag("stable", 3).is(200);
        second.moveTag("stable", 4).is(200);
        first.moveTag("stable", 3).isProblem(409, "version-conflict");

        delete("/tags/stable").is(204);
        delete("/tags/latest").is(204);

        second.moveTag("stable", 4).isProblem(409, "version-conflict");
        second.publish().is(200);
        assertThat(tags()).isEmpty();
        delete("/tags/stable").isProblem(404, "tag-not-found");
    }

    @Test
    void a_move_needs_a_valid_name_an_existing_version_and_a_matching_signature() {
        for (String name : List.of("v7", "-x", "x".repeat(65))) {
            first.moveTag(name, 3).isProblem(400, "validation-failed").names("tag");
            version(3)
                    .withTag(name)
                    .publish()
                    .isProblem(400, "validation-failed")
                    .names("tag.name");
        }
        first.moveTag("stable", 1L << 52).isProblem(400, "validation-failed").names("counter");
        version(3).moveTag("stable", 3).isProblem(404, "version-not-found");
        TestVersion.of(ann, "other", 1).moveTag("stable", 3).isProblem(404, "artifact-not-found");
        version(1).moveTag("stable", 3).isProblem(403, "bad-signature");
        put(ann.api(), "other", first.moveRequest("stable", 3, Map.of())).isProblem(403, "bad-signature");
    }

    @Test
    void only_the_owner_changes_tags_and_no_other_member_removes_versions() {
        Api strangers = tracker().api();
        Api ben = TestPeer.registered(strangers, TestPeer.freshName("ben")).api();

        for (Api other : List.of(strangers, ben, strangers.as(tracker().operatorToken()))) {
            int refusal = other.equals(strangers) ? 401 : 403;
            put(other, "stable", first.moveRequest("stable", 3, Map.of())).is(refusal);
            other.delete(model + "/tags/latest").is(refusal);
        }
        strangers.delete(model + "/versions/1").is(401);
        ben.delete(model + "/versions/1").is(403);
    }

    @Test
    void an_artifact_without_latest_is_listed_with_its_newest_version() {
        first.moveTag("stable", 3).is(200);

        delete("/tags/latest").is(204);

        assertThat(read("").has("latest")).isFalse();
        assertThat(read("").get("newest")).isEqualTo(read("/versions/2"));
        assertThat(ann.api().get("/api/v1/artifacts?owner=" + ann.name()).json().get("items"))
                .containsExactly(read(""));
        assertThat(ann.api()
                        .get(model + "/tags/latest")
                        .isProblem(404, "tag-not-found")
                        .text("detail"))
                .contains("stable");
    }

    @Test
    void a_tagged_version_is_removed_only_together_with_its_tags() {
        first.moveTag("stable", 3).is(200);
        assertThat(delete("/versions/2").isProblem(409, "version-tagged").text("detail"))
                .contains("latest");

        delete("/versions/2?untag=true").is(204);

        assertThat(tags()).containsExactly("stable=1");
        assertThat(numbers()).containsExactly(1L);
    }

    @Test
    void the_number_of_a_removed_version_is_never_used_again() {
        version(3).publish().is(201);
        delete("/versions/3?untag=true").is(204);
        delete("/versions/1").is(204);

        delete("/versions/1").isProblem(404, "version-not-found");
        first.publish().isProblem(409, "version-conflict");
        first.moveTag("stable", 9).isProblem(404, "version-not-found");
        version(3).withCounter(9).publish().isProblem(409, "version-conflict");
        VersionDocument delayed = Api.JSON
                .convertValue(version(3).request(), PublishRequest.class)
                .check(id(), member())
                .version();
        assertThat(versions().insert(delayed)).isFalse();
        assertThat(numbers()).containsExactly(2L);
        assertThat(versions().countOf(member())).isOne();
    }

    @Test
    void removing_the_last_version_removes_the_artifact() {
        delete("/versions/1").is(204);
        delete("/versions/2?untag=true").is(204);

        ann.api().get(model + "/versions").isProblem(404, "artifact-not-found");
        assertThat(versions().find(id(), 1)).isEmpty();
        second.publish().isProblem(409, "version-conflict");
        version(3).publish().is(201);
        assertThat(numbers()).containsExactly(3L);
    }

    @Test
    void an_interrupted_removal_stays_hidden_and_the_next_one_completes_it() {
        version(3).publish().is(201);
        tracker().bean(ArtifactStore.class).update(id(), artifact -> artifact.withoutVersion(3));
        assertThat(numbers()).containsExactly(2L, 1L);
        assertThat(read("").at("/newest/number").asLong()).isEqualTo(2);

        delete("/versions/1").is(204);

        assertThat(numbers()).containsExactly(2L);
    }

    @Test
    void of_a_concurrent_move_and_removal_exactly_one_succeeds() throws Exception {
        for (long number = 10; number < 90; number += 10) {
            TestVersion contested = version(number);
            contested.publish().is(201);
            second.moveTag("latest", number + 1).is(200);
            Map<String, Object> move = contested.moveRequest("stable", number + 2, Map.of());

            List<Api.Answer> answers = InParallel.run(List.<Callable<Api.Answer>>of(
                    () -> put(ann.api(), "stable", move), () -> delete("/versions/" + contested.number())));

            assertThat(answers.stream().map(Api.Answer::status).toList()).isIn(List.of(200, 409), List.of(404, 204));
        }
    }

    @Test
    void a_publish_that_races_with_a_move_succeeds_only_if_its_tag_moved() throws Exception {
        for (long number = 10; number < 90; number += 10) {
            TestVersion racing = version(number);
            Map<String, Object> publish = racing.request();
            Map<String, Object> move = first.moveRequest("stable", number + 1, Map.of());

            List<Api.Answer> answers = InParallel.run(
                    List.<Callable<Api.Answer>>of(() -> racing.send(publish), () -> put(ann.api(), "stable", move)));

            answers.getLast().is(200);
            answers.getFirst().is(tags().contains("latest=" + number) ? 201 : 409);
        }
    }

    @Test
    void the_quota_refuses_a_new_tag_but_not_a_move() {
        long most = tracker().bean(Limits.class).most(Quota.TAGS_PER_ARTIFACT);
        tracker().bean(ArtifactStore.class).update(id(), artifact -> {
            ArtifactDocument full = artifact;
            for (int tag = 1; tag < most; tag++) full = full.withTag(new TagMove("t" + tag, 1, 2, Map.of(), ""));
            return full;
        });

        assertThat(first.moveTag("stable", 3).isProblem(429, "too-many").text("detail"))
                .contains("tags-per-artifact");
        version(3).withTag("stable").publish().isProblem(429, "too-many");
        second.moveTag("t1", 3).is(200);
        delete("/tags/t2").is(204);
        first.moveTag("stable", 4).is(200);
    }

    private TestVersion version(long number) {
        return TestVersion.of(ann, "model", number);
    }

    private Api.Answer put(Api caller, String tag, Map<String, Object> request) {
        return caller.send("PUT", model + "/tags/" + tag, request);
    }

    private Api.Answer delete(String path) {
        return ann.api().delete(model + path);
    }

    private JsonNode read(String path) {
        return tracker().api().get(model + path).is(200).json();
    }

    private List<String> tags() {
        return read("/tags")
                .get("items")
                .valueStream()
                .map(tag -> tag.get("name").asString() + "=" + tag.at("/version/number"))
                .toList();
    }

    private List<Long> numbers() {
        return read("/versions")
                .get("items")
                .valueStream()
                .map(version -> version.get("number").asLong())
                .toList();
    }

    private ArtifactId id() {
        return ArtifactIds.of(new PeerName(ann.name()), "model");
    }

    private String member() {
        return Membership.of(tracker().bean(Peers.class).known(id().owner())).text();
    }

    private VersionStore versions() {
        return tracker().bean(VersionStore.class);
    }
}
