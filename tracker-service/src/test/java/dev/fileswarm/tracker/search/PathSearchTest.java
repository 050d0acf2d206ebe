package dev.fileswarm.tracker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import dev.fileswarm.tracker.gateway.Gateway;
import dev.fileswarm.tracker.shared.Cursor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Listings and searches over the wire. The listings are written from docs/internals/search.md alone. */
@Tag("slow")
@Tag("offers")
public class PathSearchTest {
    private TestPeer ann;
    private TestPeer ben;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    @BeforeEach
    void register() {
        ann = member("Ann");
        ben = member("ben");
    }

    @Test
    void names_come_first_and_folders_take_turns_on_pages_of_any_size() {
        push("big", 1, "blot/a", "blot/b", "blot1", "blot2", "blot3", "other");
        push("small", 1, "blots/c", "x/western-blot.md");

        for (int size : List.of(1, 2, 3, 100)) {
            assertThat(ben.api().items(query("q=blot"), size))
                    .map(item -> item.path("path").asString())
                    .containsExactly("blot1", "x/western-blot.md", "blot2", "blot3", "blot/a", "blots/c", "blot/b");
        }
        ben.api().get(query("after=" + Cursor.PATHS.behind("NAME x"))).is(400);
    }

    @Test
    void words_and_filters_are_those_of_offers() {
        String report = "Café/QuarterlyReport2026.pdf";
        String odd = "wi-fi <b>\n";
        push("docs", 1, report, odd);

        for (String query : List.of("q=cafe+report", "q=docs+2026", "minSize=20", "name=QuarterlyReport2026.pdf"))
            assertThat(found(ben.api(), query)).as(query).containsExactly(report);
        for (String query : List.of("q=wifi&online=true", "maxSize=10"))
            assertThat(found(ben.api(), query)).as(query).containsExactly(odd);
        for (String query : List.of("q=docs", "q=port", "q=cafe+wifi", "online=false"))
            assertThat(found(ben.api(), query)).as(query).isEmpty();
    }

    @Test
    void a_full_path_finds_its_file_and_a_full_name_its_artifact() {
        push("docs", 1, "protocols/blot.md", "protocols/gel.md");

        assertThat(found(ben.api(), "q=" + ann.name() + "/docs/protocols/blot.md"))
                .containsExactly("protocols/blot.md");
        assertThat(found(ben.api(), "q=" + ann.name() + "/docs")).isEmpty();
        for (String query : List.of(ann.name() + "/doc", ann.name() + "/"))
            assertThat(ben.api().items("/api/v1/artifacts?q=" + query, 10))
                    .map(item -> item.path("name").asString())
                    .containsExactly("docs");
        for (String other : List.of(ben.name(), "server"))
            assertThat(ben.api().items("/api/v1/artifacts?q=" + other + "/docs", 10))
                    .isEmpty();
    }

    @Test
    void a_copied_listing_is_searched_and_stays_missing_while_its_version_is_tagged() {
        TestVersion first = push("docs", 1, "a");
        TestVersion second = TestVersion.of(ann, "docs", 2);
        second.publish().is(201);
        String route = "/api/v1/listings/" + ann.name() + "/docs";
        ann.api().send("PUT", route, Api.body("tree", second.tree())).is(400).names("listing");
        ann.api()
                .send("PUT", route, Api.body("tree", second.tree(), "copyOf", second.tree()))
                .is(404);
        ben.api()
                .send("PUT", route, Api.body("tree", second.tree(), "copyOf", first.tree()))
                .is(403);

        ann.api()
                .send("PUT", route, Api.body("tree", second.tree(), "copyOf", first.tree()))
                .is(204);
        assertThat(found(ben.api(), "q=a")).containsExactly("a");
        assertThat(ann.api().items(missing(), 10))
                .map(item -> item.path("tree").asString())
                .containsExactly(second.tree());

        push("docs", 3, "b");
        assertThat(ann.api().items(missing(), 10)).isEmpty();
    }

    @Test
    void an_extension_selects_the_same_paths_and_offers() {
        String[] names = {"MAIN.C", "a.c++", "a.c.txt", "a.tar.gz", "a.tar_gz", "c", "cats.csv", "util.c"};
        push("docs", 1, Stream.of(names).map(name -> "src.c/" + name).toArray(String[]::new));
        for (String name : names)
            ann.api()
                    .send(
                            "POST",
                            "/api/v1/offers",
                            Api.body("offers", List.of(Api.body("content", "ab".repeat(32) + "-1", "name", name))))
                    .is(200);

        Map.of(
                        "c",
                        List.of("MAIN.C", "util.c"),
                        "C&q=ut",
                        List.of("util.c"),
                        "c&q=cats",
                        List.<String>of(),
                        "tar.gz",
                        List.of("a.tar.gz"),
                        "c%2B%2B",
                        List.of("a.c++"))
                .forEach((extension, expected) -> {
                    assertThat(found(ben.api(), "extension=" + extension))
                            .map(path -> path.replace("src.c/", ""))
                            .isEqualTo(expected);
                    assertThat(ben.api().items("/api/v1/offers?owner=" + ann.name() + "&extension=" + extension, 1))
                            .map(item -> item.path("name").asString())
                            .isEqualTo(expected);
                });
        assertThat(found(ben.api(), "q=src&extension=c")).hasSize(2);
        ben.api().get(query("extension=*.c")).is(400).names("extension");
    }

    @Test
    void a_listing_of_several_segments_loses_no_file_and_needs_room() {
        String[] paths = IntStream.range(1_000, 3_500)
                .mapToObj(i -> "long".repeat(60) + "/" + i)
                .toArray(String[]::new);
        push("docs", 1, paths);

        assertThat(found(ben.api(), "q=long")).containsExactly(paths);
        assertThat(found(ben.api(), "q=3499")).containsExactly(paths[2_499]);
        assertThat(PathIndex.build("docs", deflate(entries(paths)), 40_000)).isEmpty();
    }

    @Test
    void a_level_sums_up_its_folders() {
        push("docs", 1, "a/b/c", "a/b/d", "a/e", "a.txt", "z");

        assertThat(ben.api().items(level() + "?path=", 1))
                .map(JsonNode::toString)
                .containsExactly(
                        "{\"name\":\"a\",\"folder\":true,\"files\":3,\"size\":13}",
                        "{\"name\":\"a.txt\",\"folder\":false,\"files\":1,\"size\":5}",
                        "{\"name\":\"z\",\"folder\":false,\"files\":1,\"size\":1}");
        assertThat(ben.api().items(level() + "?path=a", 1))
                .map(item -> item.path("name").asString())
                .containsExactly("b", "e");
        ben.api().get(level() + "?path=z").isProblem(404, "folder-not-found");
    }

    @Test
    void a_removed_reader_gets_the_answers_for_an_artifact_that_never_existed() {
        Supplier<List<JsonNode>> answers = () -> Stream.of(query("limit=1"), level(), missing())
                .map(route -> ben.api().get(route).json())
                .toList();
        List<JsonNode> before = answers.get();
        TestVersion docs = push("docs", 1, "secret1", "secret2");
        TestVersion unlisted = TestVersion.of(ann, "unlisted", 1);
        unlisted.publish().is(201);
        for (TestVersion one : List.of(docs, unlisted))
            ann.api()
                    .send("PUT", one.path() + "/readers", Api.body("readers", List.of(ben.name())))
                    .is(200);
        assertThat(found(ben.api(), "q=secret")).hasSize(2);
        assertThat(ben.api().get(query("q=secret")).at("/unsearched")).isEqualTo("1");

        for (TestVersion one : List.of(docs, unlisted))
            ann.api().delete(one.path() + "/readers/" + ben.name()).is(200);

        assertThat(answers.get()).isEqualTo(before);
        assertThat(found(tracker().api().as(tracker().operatorToken()), "q=secret"))
                .hasSize(2);
    }

    @Test
    void only_public_paths_are_linked_to_the_gateway() {
        TestVersion docs = push("docs", 1, "a b/é;#%2F.txt");
        String folder = "https://files.example/team/artifacts/" + ann.name() + "/docs/v1/a%20b/";
        String file = folder + "%C3%A9%3B%23%252F.txt";
        List<String> requests = List.of(query("q="), level(), level() + "?path=a%20b");
        assertThat(urls(ben.api(), requests)).isEmpty();

        try (TestTracker other = tracker().another(Map.of(Gateway.URL_PROPERTY, "https://files.example/team"))) {
            Api there = other.api().as(ben.token());
            assertThat(urls(there, requests)).containsExactly(file, folder, file);

            ann.api()
                    .send("PUT", docs.path() + "/readers", Api.body("readers", List.of(ben.name())))
                    .is(200);
            assertThat(found(there, "q=")).hasSize(1);
            assertThat(urls(there, requests)).isEmpty();
        }
    }

    @Test
    void strangers_and_blocked_machines_see_no_public_path() {
        push("docs", 1, "a");
        assertThat(found(ben.api(), "q=a")).hasSize(1);

        assertThat(ann.api().put("/api/v1/blocks/" + ben.name()).status()).isLessThan(300);

        assertThat(found(ben.api(), "q=a")).isEmpty();
        ben.api().get(level()).isProblem(404, "listing-not-found");
        tracker().api().get(query("q=a")).is(401);
        tracker().api().get(level()).is(401);
    }

    @Test
    void only_the_owner_and_writers_are_asked_for_a_listing_and_can_send_it() {
        TestVersion version = TestVersion.of(ann, "docs", 1);
        version.publish().is(201);
        putListing(version.by(ben), "a").isProblem(403, "not-allowed");
        assertThat(ben.api().items(missing(), 1)).isEmpty();

        ann.api()
                .send(
                        "PUT",
                        version.path() + "/writers",
                        TestWriters.request(
                                ann, ann, "docs", 1, List.of(Api.body("name", ben.name(), "key", ben.key()))))
                .is(200);

        assertThat(ben.api().get(missing()).at("/items/0/tree")).isEqualTo(version.tree());
        putListing(version.by(ben), "a").is(204);
        assertThat(ann.api().items(missing(), 1)).isEmpty();
        putListing(TestVersion.of(ann, "docs", 1), "a").isProblem(404, "version-not-found");
    }

    @Test
    void three_rollbacks_find_their_listings_and_older_or_removed_versions_lose_them() {
        List<TestVersion> versions = IntStream.rangeClosed(1, 5)
                .mapToObj(number -> push("docs", number, "file" + number))
                .toList();
        assertThat(stored()).hasSize(4);

        for (int number = 4; number >= 2; number--) {
            versions.get(number - 1).moveTag("latest", 10L - number).is(200);
            tracker().bean(Listings.class).pruneOwner(new PeerName(ann.name()));
            assertThat(found(ben.api(), "q=file")).containsExactly("file" + number);
        }
        versions.getFirst().moveTag("latest", 10).is(200);
        assertThat(ann.api().get(missing()).at("/items/0/tree"))
                .isEqualTo(versions.getFirst().tree());

        ann.api().delete(versions.getFirst().path()).is(204);
        tracker().bean(ListingSweeper.class).sweep();
        assertThat(stored()).isEmpty();
    }

    @Test
    void a_removal_takes_its_listings_out_of_the_store_before_it_is_answered() {
        TestVersion docs = push("docs", 1, "secret");
        push("docs", 2, "plain");
        push("other", 1, "file");
        assertThat(stored()).hasSize(3);

        ann.api().delete(docs.path() + "/versions/1").is(204);
        assertThat(stored()).hasSize(2).noneMatch(head -> head.id().endsWith(docs.tree()));
        ann.api().delete(docs.path()).is(204);
        assertThat(stored()).hasSize(1);
        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);
        assertThat(stored()).isEmpty();
    }

    @Test
    void a_halted_rollout_shows_the_previous_version() {
        push("docs", 1, "old");
        TestRollout.subscribe(ben, ann.name() + "/docs:latest").is(204);
        TestVersion next = TestVersion.of(ann, "docs", 2).withTag("staging");
        next.publish().is(201);
        putListing(next, "new").is(204);
        assertThat(found(ben.api(), "q=")).containsExactly("old");
        ann.api()
                .send(
                        "PUT",
                        next.path() + "/tags/latest",
                        next.moveRequest("latest", 3, Map.of("canary", "1", "previous", "1")))
                .is(200);
        assertThat(found(ben.api(), "q=")).containsExactly("new");

        TestRollout rollout = new TestRollout(ann, "docs", 2, 3);
        rollout.report(ben, "failed");

        assertThat(rollout.read().text("phase")).isEqualTo("halted");
        assertThat(found(ben.api(), "q=")).containsExactly("old");
    }

    @Test
    void a_second_tracker_follows_listings_and_readers_at_once_and_enforces_its_quota() {
        try (TestTracker other = tracker().another(Map.of("fileswarm.limits.listing-bytes-per-peer", 20))) {
            TestVersion docs = push("docs", 1, "one");
            Api there = other.api().as(ben.token());
            assertThat(found(there, "q=")).containsExactly("one");
            putListing(docs, "two").is(204);
            assertThat(found(there, "q=")).containsExactly("two");
            ann.api()
                    .send("PUT", docs.path() + "/readers", Api.body("readers", List.of(ben.name())))
                    .is(200);
            String everywhere = "/api/v1/paths?q=two";
            assertThat(there.get(everywhere).json().path("items"))
                    .isNotEmpty()
                    .isEqualTo(ben.api().get(everywhere).json().path("items"));
            ann.api().delete(docs.path() + "/readers/" + ben.name()).is(200);
            assertThat(there.get(everywhere).json().path("items")).isEmpty();

            ann = ann.at(other.api());
            ann.signIn(0, 0).is(201);
            TestVersion more = TestVersion.of(ann, "more", 1);
            more.publish().is(201);
            assertThat(putListing(more, "three").isProblem(429, "too-many").text("quota"))
                    .isEqualTo("listing-bytes-per-peer");
            ann.api().delete(docs.path()).is(204);
            putListing(more, "three").is(204);
        }
    }

    @Test
    void a_repeated_search_follows_each_loss_of_access_at_another_tracker() {
        TestVersion docs = push("docs", 1, "secret");
        try (TestTracker other = tracker().another(Map.of())) {
            Api owner = other.api().as(ann.token());
            Api operator = other.api().as(other.operatorToken());
            String group = "/api/v1/members/" + ben.name() + "/groups/searchers";

            assertHides(() -> owner.send("PUT", docs.path() + "/readers", Api.body("readers", List.of("@searchers")))
                    .is(200));
            operator.put(group).is(204);
            assertHides(() -> operator.delete(group).is(204));
            owner.send("PUT", docs.path() + "/readers", Api.body("readers", List.of(ben.name())))
                    .is(200);
            assertHides(
                    () -> owner.delete(docs.path() + "/readers/" + ben.name()).is(200));
            owner.send(
                            "PUT",
                            docs.path() + "/writers",
                            TestWriters.request(
                                    ann, ann, "docs", 1, List.of(Api.body("name", ben.name(), "key", ben.key()))))
                    .is(200);
            assertHides(() -> owner.send(
                            "PUT", docs.path() + "/writers", TestWriters.request(ann, ann, "docs", 2, List.of()))
                    .is(200));
            push("public", 1, "secret");
            assertHides(() -> owner.delete("/api/v1/sessions/current").is(204));
        }
    }

    private void assertHides(Runnable change) {
        for (int i = 0; i < 3; i++)
            assertThat(found(ben.api(), "q=secret&online=true")).hasSize(1);
        change.run();
        assertThat(found(ben.api(), "q=secret&online=true")).isEmpty();
    }

    @Test
    void bad_listings_are_refused_and_change_nothing() {
        TestVersion version = push("docs", 1, "good");
        for (String text : List.of(
                "1 a",
                "a\0",
                "-1 a\0",
                "1 \0",
                "1 /a\0",
                "1 a/../b\0",
                "9".repeat(20) + " a\0",
                "\0".repeat(1 << 20),
                "a".repeat(1 << 20)))
            send(version, deflate(text.getBytes(StandardCharsets.UTF_8)))
                    .is(400)
                    .names("listing");
        for (byte[] entries :
                List.of(entries("b", "a"), entries("a", "a"), entries("a".repeat(256)), new byte[] {'1', ' ', -1, 0}))
            send(version, deflate(entries)).is(400).names("listing");
        send(version, Arrays.copyOf(deflate(entries("a")), 5)).is(400);
        send(version, new byte[(8 << 20) + 1]).isProblem(413, "too-large");

        assertThat(found(ben.api(), "q=")).containsExactly("good");
    }

    @Test
    void a_small_listing_that_unpacks_beyond_the_limit_is_refused() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        String folder = ("a".repeat(249) + "/").repeat(16);
        try (OutputStream out = new DeflaterOutputStream(packed)) {
            for (int i = 10_000; i < 27_000; i++) out.write(entries(folder + i));
        }

        assertThat(send(push("docs", 1), packed.toByteArray())
                        .isProblem(413, "too-large")
                        .text("detail"))
                .contains("unpacked");
    }

    /** Each file's size is the length of its path. */
    public static Api.Answer putListing(TestVersion version, String... paths) {
        return send(version, deflate(entries(paths)));
    }

    private static Api.Answer send(TestVersion version, byte[] packed) {
        return version.signer()
                .api()
                .send(
                        "PUT",
                        version.path().replace("/artifacts/", "/listings/"),
                        Api.body("tree", version.tree(), "listing", TestPeer.base64Url(packed)));
    }

    private static byte[] entries(String... paths) {
        return Stream.of(paths)
                .map(path -> path.length() + " " + path + "\0")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] deflate(byte[] bytes) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(packed)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    private TestVersion push(String name, long number, String... paths) {
        TestVersion version = TestVersion.of(ann, name, number);
        version.publish().is(201);
        putListing(version, paths).is(204);
        return version;
    }

    private List<String> found(Api caller, String parameters) {
        List<JsonNode> items = caller.items(query(parameters), 1_000);
        assertThat(caller.items("/api/v1/paths?" + parameters, 1_000))
                .as("the search of all owners, which may reuse what it has read")
                .filteredOn(item -> item.path("owner").asString().equals(ann.name()))
                .isEqualTo(items);
        return items.stream().map(item -> item.path("path").asString()).toList();
    }

    private static List<String> urls(Api caller, List<String> requests) {
        return requests.stream()
                .flatMap(path -> caller.get(path).is(200).json().findValuesAsString("url").stream())
                .toList();
    }

    private List<ListingStore.Head> stored() {
        return tracker().bean(ListingStore.class).ofOwner(new PeerName(ann.name()));
    }

    private String query(String parameters) {
        return "/api/v1/paths?owner=" + ann.name() + "&" + parameters;
    }

    private String level() {
        return "/api/v1/paths/" + ann.name() + "/docs";
    }

    private String missing() {
        return "/api/v1/missing-listings?owner=" + ann.name();
    }

    private TestPeer member(String name) {
        TestPeer peer = TestPeer.unregistered(tracker().api(), TestPeer.freshName(name));
        peer.register(42_000, 42_001).is(201);
        return peer;
    }
}
