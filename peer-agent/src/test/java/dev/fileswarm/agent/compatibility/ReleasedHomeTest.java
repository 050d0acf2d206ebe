package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;

/**
 * Today's agent opens the homes that each release wrote. bob offers five files of 4096 bytes. ann has finished
 * one of them, and has two of the four chunks of each of the others.
 */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases
@Needs(Ability.FILE_MODES)
class ReleasedHomeTest {
    private static final List<String> UNFINISHED = List.of("failed.bin", "partial.bin", "paused.bin", "running.bin");

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;
    private FakeTracker tracker;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "ann", "bob");
        tracker = cluster.tracker();
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void downloads_keep_their_state_and_progress() {
        assertThat(fields(cluster.run("ann", "downloads"), "download", "name", "state", "bytes"))
                .containsExactly(
                        "failed.bin failed 2048",
                        "finished.bin finished 4096",
                        "partial.bin partial 2048",
                        "paused.bin paused 2048",
                        "running.bin running 2048");
    }

    @Test
    void the_cached_file_list_is_kept() {
        assertThat(fields(cluster.run("bob", "list", "--cached"), "file", "owner", "file"))
                .contains("ann notes.txt", "bob finished.bin");
    }

    @Test
    void blocks_messages_and_offers_are_kept() {
        cluster.startAgent("ann");

        assertKeepsBlocksAndUnreadMessages();
        assertListsAndServesOffers();
    }

    private void assertKeepsBlocksAndUnreadMessages() {
        assertThat(fields(cluster.run("ann", "blocks"), "block", "name")).containsExactly("eve");
        List<JsonNode> inbox = cluster.run("ann", "inbox");
        assertThat(fields(inbox, "message", "from", "broadcast", "text"))
                .containsExactly("bob false the files are ready", "bob true lunch at noon");
        assertThat(fields(inbox, "private-text", "peer", "text")).containsExactly("bob for your eyes only");
    }

    private void assertListsAndServesOffers() {
        cluster.startAgent("bob");
        await().until(() ->
                !tracker.offersOf("ann").isEmpty() && tracker.offersOf("bob").size() == 5);

        List<String> released = new ArrayList<>();
        for (JsonNode offer : release.response("/api/v1/offers").required("items")) {
            if (List.of("ann", "bob").contains(offer.required("owner").asString()))
                released.add(join(offer, "owner", "name", "content"));
        }
        assertThat(fields(cluster.run("bob", "list"), "file", "owner", "file", "content"))
                .containsExactlyInAnyOrderElementsOf(released);
        cluster.run("bob", "get", "notes.txt", "--into", folder.toString(), "--give-up-after", "20");
        assertThat(folder.resolve("notes.txt")).hasSameBinaryContentAs(folder.resolve("ann/shared/notes.txt"));
    }

    @Test
    void unfinished_downloads_resume_and_fetch_only_the_missing_chunks() {
        cluster.startAgent("bob");
        await().until(() -> tracker.offersOf("bob").size() == 5);
        cluster.startAgent("ann"); // goes on with running.bin by itself
        cluster.run("ann", "resume", "failed.bin", "partial.bin", "paused.bin");
        await().until(() -> {
            var states = fields(cluster.run("ann", "downloads"), "download", "state");
            // failed.bin still gives up after a second, in which a busy machine may not reach bob.
            if (states.contains("failed")) cluster.run("ann", "resume", "failed.bin");
            return states.stream().allMatch("finished"::equals);
        });

        for (String name : UNFINISHED) {
            assertThat(folder.resolve("ann/downloads").resolve(name))
                    .hasSameBinaryContentAs(folder.resolve("bob/shared").resolve(name));
        }
        assertThat(cluster.run("ann", "downloads"))
                .filteredOn(line -> UNFINISHED.contains(line.path("name").asString("")))
                .extracting(download -> join(download.required("report"), "bytes", "duplicateBytes"))
                .containsExactly("2048 0", "2048 0", "2048 0", "2048 0");
    }
}
