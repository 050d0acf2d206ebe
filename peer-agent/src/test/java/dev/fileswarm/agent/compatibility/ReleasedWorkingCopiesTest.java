package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;

/** Today's agent continues with a release's working copies, caches, watch and link. See tests/compatibility/working_copies.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.SEVENTH)
@Needs(Ability.FILE_MODES)
class ReleasedWorkingCopiesTest {
    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "abe", "bea", "cleo", "dan");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void an_update_comes_from_the_writers_cache_and_keeps_an_edit_and_a_deletion() {
        cluster.startAgent("bea");

        cluster.run("abe", "get", "abe/paper", "--give-up-after", "30");

        assertThat(folder.resolve("bea/paper/text/draft")).hasContent("edited by bea");
        assertThat(folder.resolve("abe/paper/text/draft")).hasContent("text/draft 2");
        assertThat(folder.resolve("abe/paper/title")).hasContent("edited by abe");
        assertThat(folder.resolve("abe/paper/text/summary")).doesNotExist();
    }

    @Test
    void a_push_knows_the_folders_base_and_former_patterns() {
        cluster.startAgent("bea");
        cluster.startAgent("abe");

        var preview = cluster.commandLine("abe").run("push", "paper", "--dry-run");

        assertThat(preview.err()).contains("bea", "text/draft", "scratch");
    }

    @Test
    void status_warns_that_a_watch_is_idle_without_an_agent() {
        assertThat(cluster.commandLine("abe").run("status").err())
                .containsPattern("changes in \\S+notes are pushed only while an agent runs");
    }

    @Test
    void a_watch_goes_on_and_serves_its_kept_version() throws IOException {
        cluster.startAgent("abe");
        awaitCommand().until(() -> join(watch(), "artifact", "version", "state").equals("abe/notes 3 current"));

        cluster.run("dan", "get", "abe/notes:v2", "--give-up-after", "30");

        assertThat(folder.resolve("dan/notes/tuesday")).hasContent("notes of tuesday");

        Files.writeString(folder.resolve("abe/notes/.env"), "PASSWORD=secret");

        awaitCommand().until(() -> join(watch(), "state", "problem").matches("held .*\\.env.*"));
    }

    private JsonNode watch() {
        return cluster.run("abe", "status").getLast().requiredAt("/watches/0");
    }

    @Test
    void a_partial_subscription_and_a_single_file_are_updated() {
        cluster.assign(release.responseTo("cleo", "/api/v1/assignments"));
        cluster.startAgent("bea");

        cluster.startAgent("cleo");
        cluster.run("dan", "get", "abe/paper/text/draft", "--give-up-after", "30");

        awaitCommand()
                .until(() -> fields(cluster.run("cleo", "subscriptions"), "subscription", "state", "liveVersion")
                        .contains("live 2"));
        assertThat(folder.resolve("cleo/srv/current").toFile().list()).containsExactly("text");
        assertThat(folder.resolve("cleo/srv/current/text/draft")).hasContent("text/draft 2");
        assertThat(folder.resolve("dan/draft")).hasContent("text/draft 2");
    }

    @Test
    void a_link_opens_only_its_folder() throws IOException {
        URI link = cluster.startGateway("abe")
                .resolve(release.read("secrets.json").required("link").asString());

        assertThat(ReleasedCluster.read(link.resolve("plot"))).isEqualTo("figures/plot 1\n");
        assertThatIOException()
                .isThrownBy(() -> ReleasedCluster.read(link.resolve("../title")))
                .withMessageContaining("code: 403");
    }
}
