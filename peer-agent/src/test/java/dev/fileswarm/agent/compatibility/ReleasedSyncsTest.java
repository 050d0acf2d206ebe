package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.namesIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** Today's agents continue the syncs that a release was running. See tests/compatibility/syncs.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.NINTH)
@Needs(Ability.FILE_MODES)
class ReleasedSyncsTest {
    private static final String CONFLICT_COPY = "notes (conflict from jon)";

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "ines", "jon", "kai", "lena");
        for (String name : List.of("thesis", "plans", "photos")) cluster.acceptPushes("ines", name);
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void a_reader_and_the_author_of_a_skipped_version_catch_up() throws IOException {
        cluster.startAgent("ines");

        assertAReaderReceivesAndKeepsItsOwnFilesToItself();
        assertASkippedVersionIsMergedWhenItsMachineIsBack();
    }

    private void assertAReaderReceivesAndKeepsItsOwnFilesToItself() throws IOException {
        cluster.startAgent("lena");
        assertThat(join(awaitSync("lena", "thesis", "current", 0), "sync")).isEqualTo("reader");

        Files.writeString(folder.resolve("ines/thesis/draft"), "draft 3");

        awaitSync("lena", "thesis", "current", 1);
        assertThat(folder.resolve("lena/thesis/draft")).hasContent("draft 3");
        assertThat(folder.resolve("lena/thesis/draft (conflict, lena)")).hasContent("draft by lena");
        assertThat(folder.resolve("lena/thesis/remarks")).hasContent("only for lena");
        assertThat(namesIn(folder.resolve("ines/thesis")))
                .containsExactlyInAnyOrder("budget", "draft", "notes", CONFLICT_COPY);
    }

    private void assertASkippedVersionIsMergedWhenItsMachineIsBack() {
        awaitSync("ines", "plans", hasChains() ? "waiting" : "current", 0);
        assertThat(folder.resolve("ines/plans/spring")).hasContent("spring 1");

        cluster.startAgent("kai");

        for (String peer : List.of("ines", "kai")) {
            awaitSync(peer, "plans", "current", hasChains() ? 0 : 1); // a chain has skipped only the file
            Path plans = folder.resolve(peer).resolve("plans");
            assertThat(namesIn(plans)).containsExactlyInAnyOrder("autumn", "spring");
            assertThat(plans.resolve("spring")).hasContent("spring by kai");
            assertThat(plans.resolve("autumn")).hasContent("autumn by ines");
        }
    }

    @Test
    void a_writer_that_returns_settles_a_conflict_and_confirms_a_deletion() throws IOException {
        cluster.startAgent("ines");

        assertAConflictCopyIsListedUntilJonReturnsWithoutIt();
        assertADeletionStaysHeldUntilAPushConfirmsIt();
    }

    private void assertAConflictCopyIsListedUntilJonReturnsWithoutIt() throws IOException {
        awaitCommand().untilAsserted(() -> assertThat(conflictsOf("ines")).containsExactly(CONFLICT_COPY));
        assertThat(folder.resolve("ines/thesis/notes")).hasContent("notes by ines");
        assertThat(folder.resolve("ines/thesis").resolve(CONFLICT_COPY)).hasContent("notes by jon");

        Files.delete(folder.resolve("jon/thesis").resolve(CONFLICT_COPY));
        cluster.startAgent("jon");

        awaitSync("ines", "thesis", "current", 1);
        assertThat(conflictsOf("ines")).isEmpty();
        assertThat(folder.resolve("ines/thesis").resolve(CONFLICT_COPY)).doesNotExist();
    }

    private void assertADeletionStaysHeldUntilAPushConfirmsIt() {
        assertThat(join(awaitSync("jon", "photos", "held", 0), "problem")).contains("would delete 2 files");
        awaitSync("ines", "photos", "current", 0);
        assertThat(namesIn(folder.resolve("ines/photos"))).containsExactlyInAnyOrder("beach", "hills");

        cluster.run("jon", "push", "photos", "ines/photos", "--allow-empty");

        for (String peer : List.of("ines", "jon")) awaitSync(peer, "photos", "current", 1);
        assertThat(namesIn(folder.resolve("ines/photos"))).isEmpty();
    }

    /** No other machine is online, so the new bytes can only come from jon's home. */
    @Test
    void a_deferred_file_arrives_and_its_former_content_is_not_pushed() {
        assertThat(folder.resolve("jon/thesis/budget")).hasContent("budget 1");

        cluster.startAgent("jon");

        await().untilAsserted(
                        () -> assertThat(folder.resolve("jon/thesis/budget")).hasContent("budget 2"));
        awaitSync("jon", "thesis", "current", 0);
        assertThat(namesIn(folder.resolve("jon/thesis")))
                .containsExactlyInAnyOrder("budget", "draft", "notes", CONFLICT_COPY);
    }

    @Test
    void the_history_is_listed_and_a_restored_file_reaches_another_machine() {
        cluster.startAgent("ines");
        cluster.startAgent("lena");
        long last = release.latest("ines/thesis");
        long first = hasChains() ? 2 : 1;
        assertThat(awaitSync("ines", "thesis", "current", 0).required("recent").valueStream())
                .extracting(change -> join(change, "version") + " " + change.required("by"))
                .startsWith(
                        last + " [\"ines\"]",
                        (last - 1) + " [\"jon\"]",
                        (last - 2) + " [\"ines\"]",
                        (last - 3) + " [\"ines\"]");
        assertThat(fields(cluster.run("ines", "versions", "ines/thesis/outline"), "revision", "version", "change"))
                .containsExactly((first + 1) + " removed", first + " added");

        cluster.run("ines", "get", "--history", "ines/thesis:v" + first + "/outline", "--into", "thesis");

        awaitSync("lena", "thesis", "current", 1);
        assertThat(folder.resolve("lena/thesis/outline")).hasContent("outline 1");
    }

    @Test
    void a_reader_compares_with_a_version_that_only_the_history_of_a_member_has() throws Exception {
        cluster.startAgent("ines");
        cluster.startAgent("lena");
        Files.writeString(folder.resolve("ines/thesis/draft"), "draft 3");
        awaitSync("lena", "thesis", "current", 1);
        restartWithout("ines", StoreFile.PRIVATE_TREES);
        restartWithout("lena", StoreFile.PRIVATE_TREES, StoreFile.INDEXES, StoreFile.HISTORY, StoreFile.WORKING_COPIES);
        String first = "ines/thesis:v" + (hasChains() ? 2 : 1);

        assertThat(fields(
                        cluster.run("lena", "diff", first, "ines/thesis", "--give-up-after", "120"), "change", "path"))
                .containsExactly("budget", "draft", "notes", CONFLICT_COPY, "outline");
    }

    private void restartWithout(String peer, StoreFile... lost) throws IOException, InterruptedException {
        cluster.stopAgent(peer);
        for (StoreFile file : lost) Folders.deleteRecursively(file.in(HomeFile.STORE.in(cluster.home(peer))));
        cluster.startAgent(peer);
    }

    private List<String> conflictsOf(String peer) {
        return cluster.sync(peer, "ines/thesis")
                .required("conflicts")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /** From the tenth release on, a sync's versions are a chain of changes, which begins with an empty version. */
    private boolean hasChains() {
        return release.compareTo(Release.TENTH) >= 0;
    }

    /** @param added the number of versions since the recording */
    private JsonNode awaitSync(String peer, String name, String state, int added) {
        return cluster.awaitSync(peer, "ines/" + name, state, release.latest("ines/" + name) + added);
    }
}
