package dev.fileswarm.tracker.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestChange;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Chains of changes, over the wire. Each test starts with v1, which has a body, and the change v2 as latest. */
@Tag("slow")
@Tag("sync")
class ChainsTest {
    private TestPeer ann;
    private TestVersion first;
    private TestChange second;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    @BeforeEach
    void startAChain() {
        ann = TestPeer.registered(tracker().api(), TestPeer.freshName("ann"));
        first = TestVersion.of(ann, "paper", 1);
        first.publish().is(201);
        second = TestChange.after(first);
        second.publish().is(201);
    }

    @Test
    void changes_are_listed_newest_first_and_only_by_their_own_route() {
        TestChange third = second.next();
        assertThat(third.publish().is(201).json().has("change")).isFalse();
        third.publish().is(200);

        assertThat(read("/changes")
                        .get("items")
                        .valueStream()
                        .map(item -> item.get("change").asString()))
                .containsExactly(third.encoded(), second.encoded());
        assertThat(read("/changes?through=2&limit=1").at("/items/0/number").asLong())
                .isEqualTo(2);
        assertThat(read("/versions").toString() + read("/tags") + read("")).doesNotContain(third.encoded());
        assertThat(read("/tags/latest").at("/version/tree").asString())
                .isEqualTo(third.version().tree());
    }

    @Test
    void a_change_is_taken_only_on_the_tags_version() {
        TestChange third = second.next();
        third.publish().is(201);

        second.next().numbered(4).publish().isProblem(409, "version-conflict");
        TestChange.after(first).numbered(4).publish().isProblem(409, "version-conflict");
        second.next()
                .next()
                .publish()
                .isProblem(409, "version-conflict"); // the parent has the number, but is another v3
        third.next().publish().is(201);
        third.publish().is(200);
    }

    @Test
    void of_changes_that_race_for_one_parent_exactly_one_exists_afterwards() {
        TestChange head = second;
        for (int round = 0; round < 10; round++) {
            TestChange parent = head;
            long last = read("/sequence").get("lastNumber").asLong();
            List<TestChange> rivals = LongStream.rangeClosed(1, 4)
                    .mapToObj(step -> parent.next().numbered(last + step))
                    .toList();
            List<TestChange> winners = rivals.stream()
                    .gather(Gatherers.mapConcurrent(
                            4,
                            rival -> rival.publish().status() == 201 ? Stream.of(rival) : Stream.<TestChange>empty()))
                    .flatMap(won -> won)
                    .toList();

            assertThat(winners).hasSize(1);
            head = winners.getFirst();
            assertThat(numbers())
                    .startsWith(head.version().number(), parent.version().number());
            assertThat(read("/tags/latest").at("/version/number").asLong())
                    .isEqualTo(head.version().number());
        }
    }

    @Test
    void the_tag_of_a_chain_refuses_plain_moves_and_its_changes_are_not_removed() {
        first.moveTag("latest", 10).isProblem(409, "tag-has-chain");
        TestVersion.of(ann, "paper", 3).publish().isProblem(409, "tag-has-chain");
        ann.api().delete(first.path() + "/versions/2?untag=true").isProblem(409, "tag-has-chain");

        second.version().moveTag("latest", 3).is(200); // as a new key repeats it
        first.moveTag("latest", 10).isProblem(409, "tag-has-chain");
        second.version().moveTag("stable", 4).is(200);
        first.moveTag("stable", 5).is(200);
        second.next().numbered(6).publish().is(201);

        ann.api().delete(first.path() + "/tags/latest").is(204);
        first.moveTag("latest", 7).is(200);
    }

    @Test
    void a_change_must_be_valid_and_be_what_its_version_says() {
        TestChange third = second.next();
        ChainPosition position = third.change().position();

        assertInvalid(third.publishAs("not base64!"), "base64url");
        assertInvalid(third.publishAs(second.next().encoded()), "must be the id of the change");
        assertInvalid(third.version().publish(), "must be present");
        assertInvalid(
                third.with(new Change(position, 0, List.of(new Edit("a/../b", null, PathEntry.FOLDER))))
                        .publish(),
                "as a name");
        assertInvalid(
                new TestChange(third.version().withBody(TestContents.fresh(9)), third.change()).publish(),
                "for this change");
        assertInvalid(
                new TestChange(third.version().withTag("other"), third.change()).publish(),
                "the tag that the change names");
        ChainPosition miscounted = new ChainPosition("latest", position.parent(), position.checkpoint(), 2, 1);
        assertInvalid(third.with(new Change(miscounted, 0, List.of())).publish(), "the counts of its parent");
        assertThat(numbers()).containsExactly(2L, 1L);
    }

    private static void assertInvalid(Api.Answer answer, String reason) {
        assertThat(answer.is(400).json().toString()).contains(reason);
    }

    @Test
    void the_changes_of_a_private_artifact_are_hidden_from_other_machines() {
        ann.api()
                .send("PUT", first.path() + "/readers", Map.of("readers", List.of()))
                .is(200);
        TestPeer.registered(tracker().api(), TestPeer.freshName("eve"))
                .api()
                .get(first.path() + "/changes")
                .isProblem(404, "artifact-not-found");
    }

    @Test
    void pruning_keeps_the_newest_versions_and_the_tagged_ones_back_to_their_checkpoints() {
        TestChange head = extend(second, 2); // v2 to v4
        TestChange tagged = extend(start(head), 1); // v5 and v6
        tagged.version().moveTag("submitted", 7).is(200);
        head = tagged.next().numbered(8);
        head.publish().is(201);
        head = extend(start(head), 2); // v9 to v11
        head = extend(start(head), Chains.KEPT_VERSIONS - 2);
        assertThat(numbers()).contains(2L, 8L, 9L);

        extend(head, 1);

        assertThat(numbers()).hasSize(Chains.KEPT_VERSIONS + 3).endsWith(13L, 12L, 6L, 5L, 1L);
        assertThat(read("/changes?through=6").get("items")).hasSize(2);
        assertThat(read("/sequence?removedFrom=1").at("/removed/versions")).isEmpty();
    }

    @Test
    void the_quota_counts_bytes_and_a_page_has_only_one_large_change() {
        try (TestTracker strict = tracker().another(Map.of("fileswarm.limits.change-bytes-per-peer", 21 << 20))) {
            TestVersion version =
                    TestVersion.of(TestPeer.registered(strict.api(), TestPeer.freshName("bo")), "large", 1);
            version.publish().is(201);
            TestChange head = TestChange.after(version);
            head.publish().is(201);
            for (int count = 0; count < 3; count++) {
                head = head.nextWith(50_000);
                head.publish().is(201);
            }
            assertThat(head.nextWith(50_000).publish().is(429).json().toString())
                    .contains("change-bytes-per-peer");
            JsonNode page = version.owner()
                    .api()
                    .get(version.path() + "/changes")
                    .is(200)
                    .json();
            assertThat(page.get("items")).hasSize(1);
            assertThat(page.get("next").isString()).isTrue();

            version.owner().api().delete(version.path()).is(204);
            TestVersion again = TestVersion.of(version.owner(), "large", 10);
            again.publish().is(201);
            TestChange.after(again)
                    .with(new Change(
                            TestChange.after(again).change().position(),
                            0,
                            head.change().edits()))
                    .publish()
                    .is(201);
        }
    }

    private static TestChange start(TestChange parent) {
        TestChange next = parent.nextWithCheckpoint();
        next.publish().is(201);
        return next;
    }

    private static TestChange extend(TestChange parent, int count) {
        TestChange head = parent;
        for (int added = 0; added < count; added++) {
            head = head.next();
            head.publish().is(201);
        }
        return head;
    }

    private List<Long> numbers() {
        return read("/versions?limit=1000")
                .get("items")
                .valueStream()
                .map(item -> item.get("number").asLong())
                .toList();
    }

    private JsonNode read(String path) {
        return ann.api().get(first.path() + path).is(200).json();
    }
}
