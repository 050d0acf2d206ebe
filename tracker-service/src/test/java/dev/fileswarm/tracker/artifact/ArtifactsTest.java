package dev.fileswarm.tracker.artifact;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.InParallel;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.shared.Cursor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import tools.jackson.databind.JsonNode;

/** Publishing, reading and removing artifacts, over the wire. */
@Tag("slow")
@Tag("artifacts")
class ArtifactsTest {
    private static final String EMPTY = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0";

    private final AtomicLong announcements = new AtomicLong();
    private TestPeer ann;
    private String model;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    /** A tracker without other tests, whose fixtures a sweep would remove. */
    TestTracker unsharedTracker() {
        return TestTracker.borrow();
    }

    @BeforeEach
    void registerAnn() {
        ann = peer("Ann");
        model = TestVersion.path(ann.name(), "model");
    }

    @Test
    void a_published_version_is_read_back_with_its_signatures() {
        TestVersion first = version(1).withMessage("two\nlines 😀").withAttributes(Map.of("id", "é 1", "cuts", "x"));
        JsonNode sent = Api.JSON.readTree(Api.JSON.writeValueAsString(first.request()));

        JsonNode stored = first.publish().is(201).json();

        for (String field :
                List.of("number", "tree", "body", "size", "files", "time", "message", "attributes", "signature"))
            assertThat(stored.get(field)).as(field).isEqualTo(sent.get(field));
        assertThat(stored.get("owner").asString()).isEqualTo(ann.name());
        assertThat(stored.get("ownerKey").asString()).isEqualTo(ann.key());
        assertThat(read(model + "/versions/1")).isEqualTo(stored);
        JsonNode tag = read(model + "/tags/latest");
        assertThat(tag.get("version")).isEqualTo(stored);
        assertThat(tag.get("signature")).isEqualTo(sent.at("/tag/signature"));
        assertThat(read(model).get("latest")).isEqualTo(tag);
    }

    @Test
    void versions_are_listed_newest_first_and_numbers_may_have_gaps() {
        for (long number : new long[] {1, 2, 9, 10, 11})
            version(number).publish().is(201);

        assertThat(all(model + "/versions?limit=2", "/number")).containsExactly("11", "10", "9", "2", "1");
        assertThat(latest()).isEqualTo(11);
        api().get(model + "/versions/3").isProblem(404, "version-not-found");
        api().get(model + "/tags/stable").isProblem(404, "tag-not-found");
        api().get(TestVersion.path(ann.name(), "Model")).isProblem(404, "artifact-not-found");
        api().get(model + "/versions?after=" + Cursor.VERSIONS.behind("x")).isProblem(400, "validation-failed");
    }

    @Test
    void a_repeated_publish_changes_nothing() {
        TestVersion first = version(1);
        first.publish().is(201);
        version(2).publish().is(201);

        first.publish().is(200);

        assertThat(latest()).isEqualTo(2);
    }

    @Test
    void a_used_number_or_counter_is_a_conflict() {
        version(2).withCounter(100).publish().is(201);

        version(2).withCounter(101).publish().isProblem(409, "version-conflict");
        version(1).withCounter(101).publish().isProblem(409, "version-conflict");
        version(3).withCounter(100).publish().isProblem(409, "version-conflict");
        assertThat(read(model + "/sequence")).hasToString("{\"lastNumber\":2,\"lastCounter\":100}");
    }

    @Test
    void an_owner_cannot_exhaust_numbers_or_counters() {
        version(1L << 50)
                .withCounter(1)
                .publish()
                .isProblem(400, "validation-failed")
                .names("number");
        version(1)
                .withCounter(1L << 52)
                .publish()
                .isProblem(400, "validation-failed")
                .names("tag.counter");
        version(1_000_000_000).publish().is(201);
        version(1_000_000_001).publish().is(201);
    }

    @Test
    void two_trackers_give_each_number_to_exactly_one_publisher() throws Exception {
        try (TestTracker other = tracker().another(Map.of())) {
            List<Api> trackers = List.of(ann.api(), other.api().as(ann.token()));
            for (int number = 1; number <= 5; number++) {
                List<Callable<Api.Answer>> racers = new ArrayList<>();
                for (int racer = 0; racer < 6; racer++) {
                    Api api = trackers.get(racer % 2);
                    Map<String, Object> request = version(number).request();
                    racers.add(() -> api.post(model + "/versions", request));
                }

                List<Api.Answer> answers = InParallel.run(racers);

                assertThat(answers)
                        .extracting(Api.Answer::status)
                        .containsExactlyInAnyOrder(201, 409, 409, 409, 409, 409);
                assertThat(answers)
                        .extracting(Api.Answer::json)
                        .contains(read(model + "/tags/latest").get("version"));
            }
        }
    }

    @Test
    void a_publish_that_was_interrupted_is_invisible_until_the_next_one_completes_it() {
        version(1).publish().is(201);
        TestVersion interrupted = version(2);
        tracker().bean(VersionStore.class).insert(document(interrupted, member(ann)));
        api().get(model + "/versions/2").isProblem(404, "version-not-found");

        version(2).publish().isProblem(409, "version-conflict");

        assertThat(read(model).at("/latest/version/tree").asString()).isEqualTo(interrupted.tree());
        version(3).publish().is(201);
    }

    @Test
    void a_change_to_any_signed_field_is_refused() {
        TestVersion signed = version(1);
        Map<String, Object> otherTag = version(1).request();
        Map<String, Object> changes = body(
                "number",
                2,
                "tree",
                version(1).tree(),
                "body",
                TestContents.fresh(99),
                "size",
                8,
                "files",
                2,
                "time",
                "2026-09-21T14:13:20.124Z",
                "message",
                "forged",
                "attributes",
                Map.of("added", "later"),
                "tag",
                otherTag.get("tag"));

        changes.forEach((field, value) -> sendChanged(signed, field, value).isProblem(403, "bad-signature"));
        ann.api()
                .post(TestVersion.path(ann.name(), "other") + "/versions", signed.request())
                .isProblem(403, "bad-signature");
        api().get(model).isProblem(404, "artifact-not-found");
    }

    @Test
    void invalid_fields_are_named() {
        List<Map.Entry<String, Object>> invalid = List.of(
                Map.entry("number", 0),
                Map.entry("tree", TestContents.fresh(9)),
                Map.entry("tree", "tree-" + TestContents.ofChunks(3)),
                Map.entry("size", 1_000_001),
                Map.entry("files", -1),
                Map.entry("time", "2026-02-30T00:00:00Z"),
                Map.entry("time", "2026-09-21T14:13:20.1234Z"),
                Map.entry("message", "x".repeat(1_001)),
                Map.entry("message", "\033[2J"),
                Map.entry("attributes", Map.of("a.b", "x")),
                Map.entry("attributes", Map.of("a", "x".repeat(257))),
                Map.entry("attributes", Map.of("a", "\0")),
                Map.entry("attributes", Collections.singletonMap("a", null)),
                Map.entry("attributes", IntStream.range(0, 9).boxed().collect(Collectors.toMap(i -> "a" + i, i -> ""))),
                Map.entry("signature", "short"));

        for (Map.Entry<String, Object> field : invalid)
            sendChanged(version(1), field.getKey(), field.getValue())
                    .isProblem(400, "validation-failed")
                    .names(field.getKey());
        sendChanged(version(1), "body", "x").isProblem(400, "bad-content-id");
        for (String name : List.of(".git", "a:b", "cafe\u0301"))
            TestVersion.of(ann, name, 1)
                    .publish()
                    .isProblem(400, "validation-failed")
                    .names("name");
    }

    @Test
    void every_valid_name_survives_the_url() {
        List<String> names = ArtifactVectorsTest.validNames().toList();
        for (String name : names)
            assertThat(TestVersion.of(ann, name, 1).publish().is(201).text("name"))
                    .isEqualTo(name);

        assertThat(all("/api/v1/artifacts?limit=1&owner=" + ann.name(), "/name"))
                .containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void only_the_owner_publishes_and_only_with_a_key() {
        Map<String, Object> request = version(1).request();
        String keyless = TestPeer.freshName("keyless");
        String token =
                api().post("/api/v1/peers", body("name", keyless)).is(201).text("token");

        api().post(model + "/versions", request).isProblem(401, "not-signed-in");
        peer("ben").api().post(model + "/versions", request).isProblem(403, "not-allowed");
        operator().post(model + "/versions", request).isProblem(403, "not-allowed");
        api().as(token)
                .post(TestVersion.path(keyless, "model") + "/versions", request)
                .isProblem(403, "no-key");
    }

    @Test
    void artifacts_are_found_by_words_name_and_owner() {
        String word = "w" + TestContents.freshRoot().substring(0, 12);
        TestPeer ben = peer("ben");
        TestVersion.of(ben, word + "-base", 1).publish().is(201);
        for (String name : List.of(word + "-base", word + "-Tuned", "unrelated"))
            TestVersion.of(ann, name, 1).publish().is(201);
        String list = "/api/v1/artifacts?limit=2&";

        assertThat(all(list + "q=" + word, "/name")).containsExactly(word + "-base", word + "-base", word + "-Tuned");
        assertThat(all(list + "q=TUN+" + word.substring(0, 10), "/name")).containsExactly(word + "-Tuned");
        assertThat(all(list + "name=" + word + "-base", "/owner")).containsExactly(ann.name(), ben.name());
        assertThat(all(list + "owner=" + ben.name(), "/name")).containsExactly(word + "-base");
        assertThat(all("/api/v1/artifacts?limit=50", "/name")).contains(word + "-Tuned");
    }

    @Test
    void a_removed_artifact_leaves_its_numbers_and_counter_behind() {
        TestVersion first = version(1).withCounter(100);
        first.publish().is(201);
        peer("ben").api().delete(model).isProblem(403, "not-allowed");

        operator().delete(model).is(204);

        operator().delete(model).isProblem(404, "artifact-not-found");
        api().get(model + "/versions/1").isProblem(404, "artifact-not-found");
        assertThat(all("/api/v1/artifacts?owner=" + ann.name(), "/name")).isEmpty();
        assertThat(storedVersionsOf(member(ann))).isZero();
        first.publish().isProblem(409, "version-conflict");
        version(2).withCounter(100).publish().isProblem(409, "version-conflict");
        version(2).withCounter(101).publish().is(201);
        assertThat(all(model + "/versions", "/number")).containsExactly("2");
        ann.api().delete(model).is(204);
    }

    @Test
    void deregistration_removes_artifacts_and_the_next_owner_continues_the_numbers() {
        version(1).publish().is(201);
        String member = member(ann);

        replaceAnn();

        api().get(model).isProblem(404, "artifact-not-found");
        assertThat(storedVersionsOf(member)).isZero();
        version(1).publish().isProblem(409, "version-conflict");
        assertThat(version(2).publish().is(201).text("ownerKey")).isEqualTo(ann.key());
    }

    @Test
    void what_raced_with_a_deregistration_is_never_shown_and_is_cleaned_up() {
        String member = member(ann);
        List<TestVersion> late = List.of(version(1), TestVersion.of(ann, "other", 1));
        replaceAnn();
        for (TestVersion version : late) {
            VersionDocument document = document(version, member);
            tracker().bean(VersionStore.class).insert(document);
            tracker().bean(ArtifactStore.class).update(id(version), artifact -> artifact.withVersion(document));
        }
        api().get(model).isProblem(404, "artifact-not-found");

        version(2).publish().is(201);

        assertThat(all(model + "/versions", "/number")).containsExactly("2");
        assertThat(all("/api/v1/artifacts?owner=" + ann.name(), "/name")).containsExactly("model");
        tracker().bean(ArtifactRemoval.class).sweep();
        assertThat(storedVersionsOf(member)).isZero();
        assertThat(latest()).isEqualTo(2);
    }

    @Test
    void a_complete_copy_is_an_online_peer_with_all_of_index_and_body() {
        TestVersion version = version(1);
        version.publish().is(201);
        TestPeer ben = peer("ben");
        announce(ann, complete(version.index()), complete(version.body()));
        announce(ben, complete(version.index()), body("content", version.body(), "map", "gA"));
        announce(peer("cid"), complete(version.body()));
        assertThat(copiesSeenBy(api())).isOne();

        announce(ben, complete(version.body()));
        assertThat(copiesSeenBy(api())).isEqualTo(2);
        String exceptAnn = version.path() + "/versions/1?except=" + ann.name();
        assertThat(read(exceptAnn).get("completeCopies").asInt()).isOne();

        ann.api().delete("/api/v1/sessions/current").is(204);
        assertThat(copiesSeenBy(api())).isOne();
        assertThat(read(exceptAnn).get("completeCopies").asInt()).isOne();
    }

    @Test
    void the_index_alone_is_a_complete_copy_of_a_tree_with_an_empty_body() {
        TestVersion version = version(1).withBody(EMPTY);
        version.publish().is(201);

        announce(ann, complete(version.index()));

        assertThat(copiesSeenBy(api())).isOne();
    }

    @Test
    void holdings_that_nobody_offers_survive_the_sweeps_and_lead_to_their_holders() {
        try (TestTracker own = unsharedTracker()) {
            String content = version(1).body();
            announce(TestPeer.registered(own.api(), "holder"), complete(content));

            own.bean(ScheduledTaskHolder.class)
                    .getScheduledTasks()
                    .forEach(task -> task.getTask().getRunnable().run());

            String path = "/api/v1/contents/" + content;
            assertThat(own.api().get(path + "/holders").is(200).at("/holders/0/name"))
                    .isEqualTo("holder");
            TestPeer.registered(own.api(), "ben")
                    .api()
                    .post(path + "/fetchers", null)
                    .is(200);
        }
    }

    @Test
    void an_owner_looks_offline_to_a_blocked_reader_and_to_everyone_when_banned() {
        TestVersion version = version(1);
        version.publish().is(201);
        announce(ann, complete(version.index()), complete(version.body()));
        TestPeer ben = peer("ben");

        ann.api().put("/api/v1/blocks/" + ben.name()).is(201);
        assertThat(ben.api().get(model).text("online")).isEqualTo("false");
        assertThat(copiesSeenBy(ben.api())).isZero();
        assertThat(api().get(model).text("online")).isEqualTo("true");
        assertThat(copiesSeenBy(api())).isOne();

        operator().put("/api/v1/bans/" + ann.name()).is(204);
        version(2).publish().is(401);
        assertThat(api().get(model).text("online")).isEqualTo("false");
        assertThat(copiesSeenBy(api())).isZero();
    }

    @Test
    void quotas_count_what_exists_and_the_rate_counts_requests() {
        try (TestTracker limited = tracker()
                .another(Map.of(
                        "fileswarm.limits.artifacts-per-peer", 2,
                        "fileswarm.limits.versions-per-peer", 3,
                        "fileswarm.limits.publishes-per-peer", 7))) {
            TestPeer ben = TestPeer.registered(limited.api(), TestPeer.freshName("ben"));
            TestVersion.of(ben, "a", 1).publish().is(201);
            TestVersion.of(ben, "b", 1).publish().is(201);
            assertOver("artifacts-per-peer", TestVersion.of(ben, "c", 1));
            TestVersion last = TestVersion.of(ben, "a", 2);
            last.publish().is(201);
            assertOver("versions-per-peer", TestVersion.of(ben, "a", 3));
            last.publish().is(200);
            ben.api().delete(last.path()).is(204);
            TestVersion repeated = TestVersion.of(ben, "c", 1);
            repeated.publish().is(201);

            assertThat(Stream.generate(repeated::publish)
                            .limit(5)
                            .map(answer -> answer.response().body()))
                    .anyMatch(answer -> answer.contains("publishes-per-peer"));
        }
    }

    private static void assertOver(String limit, TestVersion version) {
        assertThat(version.publish().isProblem(429, "too-many").text("detail")).contains(limit);
    }

    private Api api() {
        return tracker().api();
    }

    private Api operator() {
        return api().as(tracker().operatorToken());
    }

    private TestPeer peer(String prefix) {
        return TestPeer.registered(api(), TestPeer.freshName(prefix));
    }

    /** Deregisters ann and registers the name with another key. */
    private void replaceAnn() {
        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);
        ann = TestPeer.registered(api(), ann.name());
    }

    private TestVersion version(long number) {
        return TestVersion.of(ann, "model", number);
    }

    private JsonNode read(String path) {
        return api().get(path).is(200).json();
    }

    private long latest() {
        return read(model).at("/latest/version/number").asLong();
    }

    private int copiesSeenBy(Api reader) {
        return reader.get(model + "/versions")
                .is(200)
                .json()
                .at("/items/0/completeCopies")
                .asInt();
    }

    /** One value of every item of a list, across all pages. */
    private List<String> all(String path, String pointer) {
        List<String> values = new ArrayList<>();
        for (JsonNode page = read(path);
                ;
                page = read(path + "&after=" + page.get("next").asString())) {
            page.get("items").forEach(item -> values.add(item.at(pointer).asString()));
            if (page.get("next").isNull()) return values;
        }
    }

    private static Api.Answer sendChanged(TestVersion version, String field, Object value) {
        Map<String, Object> request = version.request();
        request.put(field, value);
        return version.send(request);
    }

    private void announce(TestPeer peer, Map<?, ?>... holdings) {
        peer.api()
                .post(
                        "/api/v1/announcements",
                        body(
                                "epoch",
                                1,
                                "sequence",
                                announcements.incrementAndGet(),
                                "announcements",
                                List.of(holdings)))
                .is(200);
    }

    private static Map<String, Object> complete(String content) {
        return body("content", content, "complete", true);
    }

    private String member(TestPeer peer) {
        return Membership.of(tracker().bean(Peers.class).known(new PeerName(peer.name())))
                .text();
    }

    private long storedVersionsOf(String member) {
        return tracker().bean(VersionStore.class).countOf(member);
    }

    private static ArtifactId id(TestVersion version) {
        return ArtifactIds.of(new PeerName(version.owner().name()), version.name());
    }

    private static VersionDocument document(TestVersion version, String member) {
        return Api.JSON
                .convertValue(version.request(), PublishRequest.class)
                .check(id(version), member)
                .version();
    }
}
