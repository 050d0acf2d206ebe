package dev.fileswarm.tracker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestChange;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Searches in folders whose versions are changes. A file is spelled as its path, a colon and its size. */
@Tag("slow")
@Tag("sync")
class ChainSearchTest {
    private static final String EMPTY_BODY = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0";

    private TestPeer ann;
    private TestPeer ben;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    @BeforeEach
    void register() {
        ann = TestPeer.registered(tracker().api(), TestPeer.freshName("ann"));
        ben = TestPeer.registered(tracker().api(), TestPeer.freshName("ben"));
    }

    @Test
    void a_search_and_a_level_are_as_new_as_the_last_change() {
        TestChange head = publish(TestChange.after(push("a/old", "b", "d")), edit("b", 1, 70));
        assertThat(found(ben.api())).containsExactly("a/old:5", "b:70", "d:1");

        head = publish(head.next(), edit("a/new", 0, 5), edit("a/old", 5, 0));
        publish(head.next(), edit("c", 0, 3), new Edit("d", file(1), new PathEntry.Link("b")));

        assertThat(found(ben.api())).containsExactly("a/new:5", "b:70", "c:3");
        assertThat(ben.api().get(search() + "&q=new").at("/items/0/version")).isEqualTo("4");
        assertThat(ben.api().items(level(), 1)).map(ChainSearchTest::childText).containsExactly("a:5", "b:70", "c:3");
        assertThat(missing()).isEmpty();
    }

    @Test
    void a_new_sync_is_found_without_any_listing_and_also_by_a_tracker_that_has_just_started() {
        TestVersion empty = TestVersion.of(ann, "lab", 1).withBody(EMPTY_BODY);
        empty.publish().is(201);
        TestChange head = publish(TestChange.after(empty), edit("a", 0, 1));
        publish(head.nextWithCheckpoint(), edit("b", 0, 2));

        assertThat(found(ben.api())).containsExactly("a:1", "b:2");
        assertThat(foundAfterRestart()).containsExactly("a:1", "b:2");
    }

    @Test
    void a_checkpoints_listing_replaces_the_former_one_and_outlives_the_pruned_changes() {
        TestChange head = publish(TestChange.after(push("a")), edit("b", 0, 1));
        head = publish(head.nextWithCheckpoint(), edit("c", 0, 1));
        assertThat(missing())
                .containsExactlyInAnyOrder(
                        checkpointOf(head).tree(), head.version().tree());
        tracker().bean(ListingSweeper.class).sweep();
        assertThat(foundAfterRestart()).containsExactly("a:1", "b:1", "c:1");

        PathSearchTest.putListing(checkpointOf(head), "a", "b").is(204);
        assertThat(missing()).isEmpty();
        assertThat(tracker().bean(ListingStore.class).ofOwner(new PeerName(ann.name())))
                .hasSize(1);
        for (int size = 1; size <= 100; size++) head = publish(head.next(), edit("c", size, size + 1));

        ann.api().get(head.version().path() + "/versions/2").is(404);
        assertThat(found(ben.api())).containsExactly("a:1", "b:1", "c:101");
        assertThat(foundAfterRestart()).containsExactly("a:1", "b:1", "c:101");
    }

    @Test
    void an_index_that_the_pruning_has_left_behind_is_built_again() {
        TestChange head = publish(TestChange.after(push("a")), edit("b", 0, 1));
        try (TestTracker other = tracker().another(Map.of())) {
            Api there = other.api().as(ben.token());
            assertThat(found(there)).containsExactly("a:1", "b:1");
            head = publish(head.next(), edit("b", 1, 0));
            head = publish(head.nextWithCheckpoint(), edit("c", 0, 1));
            // The listing has the bytes of the former one.
            PathSearchTest.putListing(checkpointOf(head), "a").is(204);
            for (int size = 1; size <= 100; size++) head = publish(head.next(), edit("c", size, size + 1));

            assertThat(found(there)).containsExactly("a:1", "c:101");
        }
    }

    @Test
    void the_listing_of_a_change_serves_the_later_ones() {
        TestVersion unlisted = TestVersion.of(ann, "lab", 1);
        unlisted.publish().is(201);
        TestChange head = publish(TestChange.after(unlisted), edit("b", 0, 1));
        assertThat(ben.api().get(search()).at("/unsearched")).isEqualTo("1");
        ben.api().get(level()).isProblem(404, "listing-not-found");

        PathSearchTest.putListing(head.version(), "a", "b").is(204);
        assertThat(found(ben.api())).containsExactly("a:1", "b:1");
        assertThat(missing()).containsExactly(unlisted.tree());
        publish(head.next(), edit("a", 1, 0));
        tracker().bean(ListingSweeper.class).sweep();

        assertThat(foundAfterRestart()).containsExactly("b:1");
    }

    @Test
    void a_tag_that_moves_among_the_changes_of_another_shows_each_ones_files() {
        TestVersion first = TestVersion.of(ann, "lab", 1).withTag("work");
        first.publish().is(201);
        PathSearchTest.putListing(first, "a").is(204);
        TestChange second = publish(TestChange.after(first), edit("a", 1, 2));
        TestChange third = publish(second.next(), edit("a", 2, 3), edit("b", 0, 1));
        TestChange fourth = publish(third.next(), edit("a", 3, 0));

        fourth.version().moveTag("latest", 5).is(200);
        assertThat(found(ben.api())).containsExactly("b:1");
        second.version().moveTag("latest", 6).is(200);
        assertThat(found(ben.api())).containsExactly("a:2");
        first.moveTag("latest", 7).is(200);
        assertThat(found(ben.api())).containsExactly("a:1");
    }

    @Test
    void another_chain_from_the_same_listing_shows_nothing_of_the_former_one() {
        TestVersion first = push("a");
        publish(TestChange.after(first), edit("lost", 0, 1));
        assertThat(found(ben.api())).containsExactly("a:1", "lost:1");

        first.moveTag("kept", 3).is(200);
        ann.api().delete(first.path() + "/tags/latest").is(204);
        first.moveTag("latest", 4).is(200);
        TestChange fork = TestChange.after(first).numbered(3);
        fork = fork.with(new Change(fork.change().position(), 0, List.of(edit("new", 0, 1))));
        new TestChange(fork.version().withCounter(5), fork.change()).publish().is(201);

        assertThat(found(ben.api())).containsExactly("a:1", "new:1");
    }

    @Test
    void only_readers_that_are_not_blocked_see_a_changes_paths() {
        TestChange head = publish(TestChange.after(push("a")), edit("secret", 0, 1));
        String readers = head.version().path() + "/readers";
        ann.api().send("PUT", readers, Api.body("readers", List.of(ben.name()))).is(200);
        assertThat(found(ben.api())).contains("secret:1");

        ann.api().delete(readers + "/" + ben.name()).is(200);
        assertThat(found(ben.api())).isEmpty();
        ben.api().get(level()).isProblem(404, "artifact-not-found");

        ann.api().send("PUT", readers, Api.body("readers", List.of(ben.name()))).is(200);
        assertThat(ann.api().put("/api/v1/blocks/" + ben.name()).status()).isLessThan(300);
        assertThat(ben.api().get(search()).json().path("items")).isEmpty();
        assertThat(found(ann.api())).contains("secret:1");
    }

    @Test
    void a_chain_needs_the_quota_of_one_listing() {
        String[] paths = IntStream.range(0, 20)
                .mapToObj(_ -> TestContents.freshRoot())
                .sorted()
                .toArray(String[]::new);
        try (TestTracker strict = tracker().another(Map.of("fileswarm.limits.listing-bytes-per-peer", 1_000))) {
            ann = TestPeer.registered(strict.api(), TestPeer.freshName("ann"));
            TestChange head = publish(TestChange.after(push(paths)));
            head = publish(head.nextWithCheckpoint());
            PathSearchTest.putListing(checkpointOf(head), paths).is(204);

            TestVersion more = TestVersion.of(ann, "more", 1);
            more.publish().is(201);
            PathSearchTest.putListing(more, paths).isProblem(429, "too-many");
        }
    }

    private TestVersion push(String... paths) {
        TestVersion version = TestVersion.of(ann, "lab", 1);
        version.publish().is(201);
        PathSearchTest.putListing(version, paths).is(204);
        return version;
    }

    private static TestChange publish(TestChange at, Edit... edits) {
        TestChange change = at.with(new Change(at.change().position(), 0, List.of(edits)));
        change.publish().is(201);
        return change;
    }

    /** A size of 0 stands for no file. */
    private static Edit edit(String path, int formerBytes, int nextBytes) {
        return new Edit(path, file(formerBytes), file(nextBytes));
    }

    private static PathEntry file(int sizeBytes) {
        return sizeBytes == 0 ? null : new PathEntry.File(ContentId.parse(TestContents.fresh(sizeBytes)), false, 0);
    }

    /** Stands for the checkpoint in a request for its listing. */
    private TestVersion checkpointOf(TestChange change) {
        String index = change.change().position().checkpoint().index().toString();
        return new TestVersion(ann, "lab", 0, 0, index, "", "", Map.of(), "latest", ann);
    }

    private List<String> found(Api caller) {
        assertThat(caller.get(search()).is(200).at("/unsearched")).isEqualTo("0");
        List<JsonNode> items = caller.items(search(), 2);
        assertThat(caller.items("/api/v1/paths?q=", 1_000))
                .as("the search of all owners, which may reuse what it has read")
                .filteredOn(item -> item.path("owner").asString().equals(ann.name()))
                .isEqualTo(items);
        return items.stream()
                .map(item -> item.path("path").asString() + ":" + item.path("size"))
                .toList();
    }

    private List<String> foundAfterRestart() {
        try (TestTracker other = tracker().another(Map.of())) {
            return found(other.api().as(ben.token()));
        }
    }

    private static String childText(JsonNode child) {
        return child.path("name").asString() + ":" + child.path("size");
    }

    private List<String> missing() {
        return ann.api().items("/api/v1/missing-listings", 10).stream()
                .map(item -> item.path("tree").asString())
                .toList();
    }

    private String search() {
        return "/api/v1/paths?owner=" + ann.name();
    }

    private String level() {
        return "/api/v1/paths/" + ann.name() + "/lab";
    }
}
