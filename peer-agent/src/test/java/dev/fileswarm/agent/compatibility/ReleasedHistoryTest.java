package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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

/** Today's agent lists, restores and continues the history that a release kept. See tests/compatibility/history_and_links.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.EIGHTH)
@Needs(Ability.FILE_MODES)
class ReleasedHistoryTest {
    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "edda", "fritz");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void a_pruned_version_is_listed_and_restored_with_its_deleted_files() throws IOException {
        cluster.startAgent("edda");

        assertThat(fields(cluster.run("edda", "versions", "edda/report/salaries"), "revision", "version", "change"))
                .containsExactly("2 removed", "1 added");

        cluster.run("edda", "get", "--history", "edda/report:v1", "-o", "first");

        for (String name :
                List.of("draft", "summary", "figures/plot", "figures/legend", "salaries", "interviews/first"))
            assertThat(folder.resolve("edda/first").resolve(name)).hasContent(name + " 1");
        assertThat(Files.getPosixFilePermissions(folder.resolve("edda/first/salaries")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.getPosixFilePermissions(folder.resolve("edda/first/interviews")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void status_measures_the_history_without_an_agent() {
        JsonNode status = cluster.run("edda", "status").getLast();

        assertThat(status.required("running").asBoolean()).isFalse();
        assertThat(status.requiredAt("/history/since").asString()).isNotEmpty();
    }

    @Test
    void the_versions_keep_their_messages_and_can_be_compared() {
        cluster.startAgent("edda");

        List<JsonNode> versions = cluster.run("edda", "versions", "--history", "edda/report");
        List<JsonNode> changes = cluster.run("edda", "diff", "--patch", "edda/report:v2", "edda/report:v3");

        assertThat(fields(versions, "revision", "version", "files", "restorable", "pushedBy", "message"))
                .containsExactly("3 4 true edda ", "2 4 true edda the second draft", "1 6 true edda ");
        assertThat(fields(changes, "change", "patch"))
                .singleElement()
                .asString()
                .contains("-summary 1\n+summary 3\n");
    }

    @Test
    void a_discarded_edit_is_listed_and_restored() {
        cluster.startAgent("fritz");

        List<JsonNode> states = cluster.run("fritz", "versions", "edda/report/draft");

        assertThat(fields(states, "revision", "change")).containsExactlyInAnyOrder("added", "changed", "discarded");
        assertThat(states)
                .filteredOn(state -> state.path("change").asString("").equals("discarded"))
                .extracting(state -> readKept("fritz", state.required("content").asString()))
                .containsExactly("discarded by fritz\n");
    }

    @Test
    void an_update_adds_to_the_history() {
        cluster.startAgent("edda");
        cluster.startAgent("fritz");

        cluster.run("fritz", "get", "edda/report:v2", "--force", "--give-up-after", "30");

        assertThat(folder.resolve("fritz/report/summary")).hasContent("summary 1");
        assertThat(readKept("fritz", "edda/report:v3/summary")).isEqualTo("summary 3\n");
        assertThat(readKept("fritz", "edda/report:v1/salaries")).isEqualTo("salaries 1\n");
    }

    @Test
    void a_conflict_copy_stays_and_a_push_leaves_it_out() {
        cluster.startAgent("fritz");

        cluster.run("fritz", "get", "edda/report");
        List<JsonNode> preview = cluster.run("fritz", "push", "report", "edda/report", "--dry-run");

        assertThat(folder.resolve("fritz/report/summary (conflict, fritz)")).hasContent("kept by fritz");
        assertThat(fields(preview, "result", "files", "leftOut")).containsExactly("4 1");
    }

    @Test
    void artifacts_whose_names_differ_by_case_both_keep_their_replaced_files() throws IOException {
        cluster.startAgent("edda");

        for (String text : List.of("Paper 1\n", "paper 1\n")) {
            Files.writeString(folder.resolve("edda/wanted"), text);
            String id = cluster.commandLine("edda").run("id", "wanted").out().split("\\s", 2)[0];

            assertThat(readKept("edda", id)).isEqualTo(text);
        }
    }

    /** Release 0.8.0 has kept both artifacts in one folder. */
    @Test
    void forgetting_an_artifact_leaves_the_history_of_its_namesake() {
        cluster.startAgent("edda");
        for (String name : List.of("Paper", "paper"))
            assertThat(readKept("edda", "edda/" + name + ":v1/draft")).isEqualTo(name + " 1\n");

        cluster.run("edda", "withdraw", "--forget", "upper");

        assertThat(cluster.commandLine("edda")
                        .run("get", "--history", "edda/Paper:v1/draft", "--json")
                        .err())
                .contains("not-in-history");
        assertThat(fields(cluster.run("edda", "versions", "edda/paper/draft"), "revision", "version", "change"))
                .containsExactly("2 changed", "1 added");
        cluster.run("edda", "get", "--history", "paper:v1", "-o", "first");
        assertThat(folder.resolve("edda/first").toFile().list()).containsExactlyInAnyOrder("draft", "only-in-lower");
        assertThat(folder.resolve("edda/first/draft")).hasContent("paper 1");
    }

    private String readKept(String peer, String subject) {
        CommandLineRunner.Ran ran = cluster.commandLine(peer).run("get", "--history", subject, "-o", "-");
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran.out();
    }
}
