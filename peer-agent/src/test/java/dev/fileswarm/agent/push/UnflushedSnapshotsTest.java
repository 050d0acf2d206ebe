package dev.fileswarm.agent.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Anna's snapshot is large enough to be published before it is durable. */
@Tag("slow")
@Tag("artifacts")
class UnflushedSnapshotsTest extends SubscriberFixture {
    private static final byte[] WEIGHTS = TestTree.randomBytes(1, 16 << 20);

    private final List<Boolean> wasUnflushedWhenPublished = new CopyOnWriteArrayList<>();

    @BeforeEach
    void addWeights() throws IOException {
        Files.write(source.resolve("weights"), WEIGHTS);
    }

    @Test
    void a_snapshot_is_marked_when_its_tag_moves_and_flushed_when_the_push_returns() throws Exception {
        whenPublishing(() -> wasUnflushedWhenPublished.add(Files.exists(inCopy("unflushed"))));

        pushSnapshot();

        assertThat(wasUnflushedWhenPublished).containsExactly(true);
        assertThat(inCopy("unflushed")).doesNotExist();
    }

    @Test
    void a_flush_that_fails_fails_the_push_and_repeating_it_repairs_the_snapshot() throws Exception {
        whenPublishing(
                () -> assertThat(inCopy("snapshot/weights").toFile().delete()).isTrue());

        assertThat(TreeAgents.failureOf(this::pushSnapshot))
                .hasMessageContaining("anna/app:v1 is published, but may be unavailable");

        whenPublishing(() -> {});
        assertDownloadable(pushSnapshot());
    }

    @Test
    void what_a_power_cut_has_lost_is_copied_again_and_the_rest_needs_no_source() throws Exception {
        Files.writeString(source.resolve("kept"), "as pushed");
        ArtifactVersion version = pushSnapshot();
        cutPower();
        Files.writeString(source.resolve("kept"), "edited");

        startAndRecover();
        Folders.deleteRecursively(source);

        assertDownloadable(version);
        assertThat(into.resolve("kept")).hasContent("as pushed");
        assertThat(inCopy("unflushed")).doesNotExist();
    }

    @Test
    void a_lost_file_that_was_edited_since_is_left_out() throws Exception {
        pushSnapshot();
        cutPower();
        Files.writeString(source.resolve("lib/code"), "edit");

        startAndRecover();

        assertThat(inCopy("snapshot/lib/code")).doesNotExist();
        assertThat(inCopy("snapshot/weights")).hasSameBinaryContentAs(source.resolve("weights"));
        assertThat(inCopy("copy.json")).exists();
    }

    @Test
    void a_missing_source_is_tried_again_at_the_next_start() throws Exception {
        ArtifactVersion version = pushSnapshot();
        cutPower();
        Path unmounted = Files.move(source, folder.resolve("unmounted"));
        startAndRecover();
        agents.stop("anna");
        Files.move(unmounted, source);

        startAndRecover();

        assertDownloadable(version);
    }

    private ArtifactVersion pushSnapshot() throws Exception {
        return agents.push(PushRequest.of(source, PushTarget.parse("app"))
                        .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, true))
                        .build())
                .version();
    }

    private void whenPublishing(Runnable action) {
        agents.tracker.beforeAnswering = request -> {
            if (request.getMethod().equals("POST") && request.getTarget().endsWith("/versions")) action.run();
        };
    }

    /** Leaves the mark, a file of the right size without its data, and no trace of a folder. */
    private void cutPower() throws IOException {
        agents.stop("anna");
        Files.createFile(inCopy("unflushed"));
        Files.write(inCopy("snapshot/weights"), new byte[WEIGHTS.length]);
        Folders.deleteRecursively(inCopy("snapshot/lib"));
    }

    private void startAndRecover() throws Exception {
        AgentInternals.of(agents.agent("anna")).recoverPushes(Instant.now());
    }

    private Path inCopy(String name) {
        return agents.home("anna")
                .resolve("store/trees")
                .toFile()
                .listFiles()[0]
                .toPath()
                .resolve(name);
    }

    private void assertDownloadable(ArtifactVersion version) throws Exception {
        agents.awaitHolder("anna", version);
        agents.agent("ben").fetch(TreeAgents.request(version, into), TreeAgents.NOBODY);
        assertThat(into.resolve("lib/code")).hasContent("code");
        assertThat(Arrays.mismatch(Files.readAllBytes(into.resolve("weights")), WEIGHTS))
                .isEqualTo(-1);
    }
}
