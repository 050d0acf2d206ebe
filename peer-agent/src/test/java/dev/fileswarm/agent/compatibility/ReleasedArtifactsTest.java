package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;

/** Today's agent uses the trees, downloads, subscriptions and gateway cache that a release stored. See tests/compatibility/artifacts.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.SECOND)
@Order(1) // among the longest classes, so it starts first
@Needs(Ability.FILE_MODES)
class ReleasedArtifactsTest {
    private static final int CHUNK_BYTES = 256 * 1024;

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "bob", "dora", "finn", "gus");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void an_owner_serves_what_it_has_pushed() throws IOException {
        cluster.startAgent("dora");

        assertServesAppAndMakesNoNewVersion();
        assertUpdatesAReceivedTreeInPlace();
        assertAHaltedRolloutGivesThePreviousVersion();
    }

    private void assertServesAppAndMakesNoNewVersion() {
        assertServesBothVersionsOfApp();
        assertThat(fields(cluster.run("dora", "push", "app", "app"), "result", "reference", "created", "bytesRead"))
                .containsExactly("dora/app:v2 false 0");
    }

    private void assertUpdatesAReceivedTreeInPlace() throws IOException {
        Path common = folder.resolve("finn/app/lib/common");
        Object inode = Files.getAttribute(common, "unix:ino");

        cluster.run("finn", "get", "dora/app", "--give-up-after", "30");

        assertThat(folder.resolve("finn/app/config")).hasContent("version 2");
        assertThat(Files.getAttribute(common, "unix:ino")).isEqualTo(inode);
    }

    private void assertAHaltedRolloutGivesThePreviousVersion() {
        get("dora/model", "model");

        assertThat(folder.resolve("bob/model/weights")).hasContent("good");
    }

    @Test
    void a_subscriber_lists_and_serves_its_copies() {
        cluster.startAgent("finn");

        assertListsItsCopiesAsUnchanged();
        assertServesTheLiveAndKeptVersions();
    }

    private void assertListsItsCopiesAsUnchanged() {
        assertThat(fields(cluster.run("finn", "shares"), "share", "kind", "name", "changed"))
                .contains(
                        "downloaded dora/app:v1 false",
                        "downloaded dora/app:v2 false",
                        "downloaded dora/model:v1 false",
                        "downloaded dora/note:v1 false");
    }

    private void assertServesTheLiveAndKeptVersions() {
        cluster.run("finn", "unsubscribe", "dora/*:stable");
        cluster.run(
                "finn",
                "withdraw",
                folder.resolve("finn/app").toString(),
                folder.resolve("finn/srv/archive").toString());

        assertServesBothVersionsOfApp();
    }

    @Test
    void a_writers_version_and_a_part_of_a_tree_are_served() {
        cluster.startAgent("gus");

        assertServesTheVersionThatAWriterSigned();
        assertServesAPartOfATree();
    }

    private void assertServesTheVersionThatAWriterSigned() {
        get("dora/note", "note");

        assertThat(folder.resolve("bob/note")).hasContent("pushed by a writer");
    }

    private void assertServesAPartOfATree() {
        cluster.run("bob", "get", "dora/data", "--include", "first", "--give-up-after", "30");

        assertThat(folder.resolve("bob/data/first")).hasSameBinaryContentAs(folder.resolve("dora/data/first"));
    }

    @Test
    void stored_downloads_resume_with_their_options_and_fetch_only_what_is_missing() throws IOException {
        cluster.startAgent("dora");
        cluster.startAgent("finn");
        cluster.awaitDownloads("finn");

        List<JsonNode> downloads = cluster.run("finn", "downloads");
        assertThat(fields(downloads, "download", "name", "state"))
                .containsExactlyInAnyOrder("app finished", "copy.txt finished", "data finished");
        assertThat(folder.resolve("finn/copy.txt")).hasSameBinaryContentAs(folder.resolve("dora/manual.txt"));
        Path data = folder.resolve("finn/in/data");
        assertThat(data.toFile().list()).containsExactlyInAnyOrder("first", "second");
        for (String name : List.of("first", "second")) {
            assertThat(data.resolve(name))
                    .hasSameBinaryContentAs(folder.resolve("dora/data").resolve(name));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(name))))
                    .isEqualTo("rw-r-----");
        }
        assertThat(downloads)
                .filteredOn(line -> line.path("name").asString("").equals("data"))
                .singleElement()
                .satisfies(line ->
                        assertThat(line.requiredAt("/report/bytes").asInt()).isBetween(1, CHUNK_BYTES - 1));
    }

    @Test
    void subscriptions_keep_their_options_and_state_without_running_a_hook() throws InterruptedException {
        cluster.startAgent("finn");
        await().until(() -> !cluster.tracker().assignments.lastReport().isEmpty());
        List<JsonNode> subscriptions = cluster.awaitSubscriptions("finn");

        assertThat(fields(
                        subscriptions,
                        "subscription",
                        "reference",
                        "state",
                        "liveVersion",
                        "wantedVersion",
                        "keep",
                        "configured"))
                .containsExactlyInAnyOrder(
                        "dora/app live 2 2 3 false",
                        "dora/model failed 1 2 2 false",
                        "dora/*:stable live 1 1 2 false",
                        "dora/note live 1 1 2 true");
        assertThat(fields(subscriptions, "subscription", "reason")).anyMatch(reason -> reason.contains("bad weights"));
        cluster.stopAgent("finn");
        Path srv = folder.resolve("finn/srv");
        assertThat(srv.resolve("app/hook-runs")).hasContent("v1\nv2");
        assertThat(srv.resolve("app/current/config")).hasContent("version 2");
        assertThat(srv.resolve("app/versions/v1/config")).hasContent("version 1");
        assertThat(srv.resolve("model/hook-runs")).hasContent("v1\nv2\nv1");
        assertThat(srv.resolve("model/current/weights")).hasContent("good");
    }

    @Test
    void the_gateway_answers_from_its_cache_while_no_holder_is_online() throws Exception {
        cluster.startAgent("dora"); // lists its offers
        await().until(() -> cluster.tracker().offersOf("dora").contains("poster.txt"));
        cluster.stopAgent("dora");
        URI gateway = cluster.startGateway("gus");

        assertThat(read(gateway.resolve("/artifacts/dora/app/v2/config"))).isEqualTo("version 2\n");
        assertThat(read(gateway.resolve("/files/poster.txt")))
                .isEqualTo(Files.readString(folder.resolve("dora/poster.txt")));
    }

    private void assertServesBothVersionsOfApp() {
        for (int version = 1; version <= 2; version++) {
            Path copy = get("dora/app:v" + version, "v" + version);

            assertThat(copy.resolve("config")).hasContent("version " + version);
            assertThat(copy.resolve("link"))
                    .isSymbolicLink()
                    .hasSameBinaryContentAs(folder.resolve("dora/app/lib/common"));
            assertThat(copy.resolve("run")).isExecutable();
            assertThat(copy.resolve("empty")).isEmptyDirectory();
        }
    }

    /** bob holds no tree. */
    private Path get(String reference, String name) {
        cluster.run("bob", "get", reference, "-o", name, "--give-up-after", "30");
        return folder.resolve("bob").resolve(name);
    }
}
