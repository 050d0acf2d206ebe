package dev.fileswarm.agent.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.FolderFuzzer;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With real events, in a tree that is too large for a push to examine every entry. */
@Tag("slow")
@Tag("watches")
class LargeWatchTest extends WatchFixture {
    @BeforeEach
    void createALargeTree() throws Exception {
        FolderFuzzer.fill(docs.resolve("work"));
        FolderFuzzer.pad(docs.resolve("padding"), 1_100);
        Files.write(docs.resolve("separator"), new byte[1 << 20]); // ends the pack of the padding
        write(ScanOptions.IGNORE_FILE, "id_rsa\n*.log\n");
    }

    @Test
    void the_tag_follows_random_edits() throws Exception {
        watch(3);
        FolderFuzzer edits = new FolderFuzzer(1);
        for (int round = 0; round < 15; round++) {
            for (int edit = 0; edit <= round % 4; edit++) {
                for (Path path : edits.apply(docs.resolve("work"))) {
                    // A restricted folder would hold the watch.
                    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) Files.setAttribute(path, "unix:mode", 0755);
                }
            }
            awaitTreeOfFullScan();
        }
    }

    @Test
    void an_edit_copies_the_former_listing_and_a_new_file_sends_its_own() throws Exception {
        List<String> sent = recordListings();
        watch(3);
        await().untilAsserted(() -> assertThat(sent).containsExactly("own"));

        write("padding/f1", "edited");
        await().untilAsserted(() -> assertThat(sent).containsExactly("own", "copy"));
        write("padding/new", "added");
        await().untilAsserted(() -> assertThat(sent).containsExactly("own", "copy", "own"));
        write("padding/f1", "edited again");
        await().untilAsserted(() -> assertThat(sent).containsExactly("own", "copy", "own", "copy"));
        agents.agent("anna").finishListings();
        assertThat(sent).containsExactly("own", "copy", "own", "copy", "own");
    }

    @Test
    void the_routine_walk_finds_an_edit_without_an_event() throws Exception {
        watch(3);
        Files.writeString(Files.createLink(folder.resolve("outside"), docs.resolve("padding/f0")), "unnoticed");
        write("work/new", "noticed");
        awaitTreeOfFullScan();
    }

    @Test
    void a_neighbour_that_has_changed_without_an_event_does_not_hold_the_watch() throws Exception {
        // An overdue push would go ahead without the neighbour, and a routine walk would find it.
        timing = WatchTiming.STANDARD;
        watch(3);
        Files.writeString(Files.createLink(folder.resolve("outside"), docs.resolve("padding/f0")), "unnoticed");
        write("padding/f50", "noticed");
        awaitVersion(2, WatchStatus.State.CURRENT);
        assertThat(download(DOCS).resolve("padding/f0")).hasContent("unnoticed");
    }

    @Test
    void a_secret_that_is_written_into_a_published_file_holds_the_watch() throws Exception {
        watch(3);
        Files.writeString(docs.resolve("padding/f1"), TOKEN);
        awaitProblem("likely secrets: padding/f1");
    }

    @Test
    void an_unfinished_file_follows_with_its_last_bytes() throws Exception {
        watch(3);
        keepOpen("padding/f0");
        await().until(() -> status().state() == WatchStatus.State.WAITING);
        try (OutputStream rest = writers.getFirst().getOutputStream()) {
            rest.write('!');
        }
        writers.getFirst().waitFor();
        awaitVersion(2, WatchStatus.State.CURRENT);
        assertThat(download(DOCS).resolve("padding/f0")).hasContent("half!");
    }

    /** Makes the tracker ask for the listing of the tag until it has that version's own. */
    private List<String> recordListings() {
        List<String> sent = new CopyOnWriteArrayList<>();
        List<String> ownListings = new CopyOnWriteArrayList<>();
        agents.tracker.intercept(request -> {
            if (request.getTarget().contains("/listings/")) {
                String body = request.getBody().utf8();
                if (!body.contains("copyOf")) ownListings.add(body);
                sent.add(body.contains("copyOf") ? "copy" : "own");
                return new MockResponse.Builder().code(204).build();
            }
            if (!request.getTarget().contains("/missing-listings")) return null;
            String tree = taggedTree();
            if (ownListings.stream().anyMatch(body -> body.contains(tree))) return null;
            Map<String, Object> page =
                    new HashMap<>(Map.of("items", List.of(Map.of("owner", "anna", "name", "docs", "tree", tree))));
            page.put("next", null);
            return FakeTracker.json(200, "application/json", page);
        });
        return sent;
    }

    private void awaitTreeOfFullScan() throws Exception {
        String tree = TreeScanner.scan(
                        docs, ScanOptions.DEFAULT, new TreeMetadata(folder.resolve("scan")), null, HashProgress.NONE)
                .id()
                .toString();
        await().untilAsserted(() -> assertThat(taggedTree()).as("%s", status()).isEqualTo(tree));
    }

    private String taggedTree() {
        return agents.tracker
                .artifacts
                .lastMove("anna", "docs", "latest")
                .version()
                .tree()
                .toString();
    }
}
