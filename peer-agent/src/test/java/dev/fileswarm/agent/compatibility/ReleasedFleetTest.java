package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.artifact.WriterKey;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.QueueDispatcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Today's agent uses the private copies, grants, staged version and mirror records that a release stored. See tests/compatibility/fleet.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.THIRD)
@Order(1) // among the longest classes, so it starts first
@Needs(Ability.FILE_MODES)
class ReleasedFleetTest {
    private static final String MIRRORED_PATH = "/acme/tiny/resolve/main/weights";
    private static final String MIRRORED_TEXT = "from the hub\n";

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "bob", "hana", "ivan", "jill", "kim");
        cluster.assign(release.responseTo("ivan", "/api/v1/assignments"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    /** The holders have a snapshot, a subscribed copy and a downloaded one. */
    @ParameterizedTest
    @CsvSource({"hana, jill", "ivan, hana", "jill, hana"})
    void a_private_copy_is_served_to_a_reader_under_the_stored_grants(String holder, String reader) throws IOException {
        cluster.startAgent(holder);
        cluster.startAgent(reader);
        cluster.run(reader, "withdraw", "hana/secret:v1");
        Files.delete(folder.resolve(reader).resolve("secret/weights"));

        cluster.run(reader, "get", "hana/secret", "-o", "again", "--give-up-after", "30");

        assertThat(folder.resolve(reader).resolve("again/weights")).hasContent("for readers only");
    }

    @Test
    void no_private_copy_is_served_to_a_former_reader_that_knows_its_id() {
        String body = join(release.response("/api/v1/artifacts/hana/secret/versions/1"), "body");
        for (String holder : List.of("hana", "ivan", "jill")) {
            cluster.startAgent(holder);
            await().until(() -> cluster.tracker().peer(holder).holdings.containsKey(body));
        }

        CommandLineRunner.Ran ran =
                cluster.commandLine("kim").run("get", body, "-o", "copy", "--give-up-after", "2", "--json");

        assertThat(ran.err()).contains("no-source");
        assertThat(folder.resolve("kim/copy")).doesNotExist();
    }

    @Test
    void a_writer_key_is_still_the_listed_one_and_its_version_is_served() {
        WriterKey writer = WriterKey.parse(join(release.read("secrets.json"), "writerKey"));
        JsonNode listed =
                release.response("/api/v1/artifacts/hana/build/writers").requiredAt("/writers/0");
        assertThat(writer.key()).hasToString(join(listed, "key"));
        cluster.startAgent("ivan");

        cluster.run("bob", "get", "hana/build", "--give-up-after", "30");

        assertThat(folder.resolve("bob/build/result")).hasContent("pushed by a job");
    }

    @Test
    void a_staged_version_waits_for_the_promotion_and_goes_live_without_a_holder() throws InterruptedException {
        Path service = folder.resolve("jill/srv/service");
        JsonNode assignments = release.responseTo("jill", "/api/v1/assignments");
        cluster.assign(assignments);
        cluster.startAgent("jill");
        await().until(() ->
                "staged".equals(cluster.tracker().assignments.lastReport().get("state")));
        cluster.stopAgent("jill");
        assertThat(service.resolve("current/config")).hasContent("service 1");

        ((ObjectNode) assignments.requiredAt("/items/0"))
                .put("phase", "rolling")
                .put("maySwitch", true);
        cluster.assign(assignments);
        cluster.startAgent("jill");

        assertThat(fields(cluster.awaitSubscriptions("jill"), "subscription", "state", "liveVersion"))
                .containsExactly("live 3");
        assertThat(service.resolve("current/config")).hasContent("service 3");
        assertThat(service.resolve("hook-runs")).hasContent("v1\nv2\nv1\nv3");
    }

    @Test
    void a_mirror_answers_from_its_records_and_cache_while_the_hub_is_down() throws IOException {
        cluster.forgetMirroredRepository();
        try (MockWebServer hub = new MockWebServer()) {
            QueueDispatcher down = new QueueDispatcher();
            down.setFailFast(new MockResponse.Builder().code(503).build());
            hub.setDispatcher(down);
            hub.start(InetAddress.getLoopbackAddress(), 0);

            URI mirror = cluster.startGateway(
                    "hana", "--mirror", "hf://acme/*", "--hub", "http://127.0.0.1:" + hub.getPort());

            assertThat(read(mirror.resolve(MIRRORED_PATH))).isEqualTo(MIRRORED_TEXT);
        }
    }

    @Test
    void a_gateway_answers_from_its_records_and_cache_while_the_mirror_is_off() throws IOException {
        cluster.forgetMirroredRepository();

        URI gateway = cluster.startGateway("jill", "--trust", "hana");

        assertThat(read(gateway.resolve(MIRRORED_PATH))).isEqualTo(MIRRORED_TEXT);
    }

    @Test
    void a_new_gateway_verifies_the_published_records_and_fetches_from_another_cache() throws IOException {
        cluster.startGateway("jill");

        URI gateway = cluster.startGateway("kim", "--trust", "hana");

        assertThat(read(gateway.resolve(MIRRORED_PATH))).isEqualTo(MIRRORED_TEXT);
    }
}
