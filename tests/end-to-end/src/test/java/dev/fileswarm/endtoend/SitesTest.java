package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Machines in sites. The exact number of copies depends on timing, so the agent's simulation tests check that. */
@NullMarked
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("transfers")
class SitesTest {
    private static final int BYTES = 4 << 20;

    private Network network;

    @BeforeEach
    void join(Tracker tracker, @TempDir Path folder) {
        network = Network.join(tracker, folder);
    }

    @AfterEach
    void leave() {
        network.close();
    }

    @Test
    void a_rollout_counts_what_enters_a_site_and_not_what_neighbors_send() throws IOException {
        Running publisher = network.peer("sites-anna");
        Path weights = network.file("model/weights", BYTES, 501);
        for (String name : List.of("sites-1", "sites-2")) {
            startIn("lisbon", name);
            network.home(name)
                    .run(
                            "subscribe",
                            "sites-anna/model",
                            "--into",
                            network.folder(name + "-live").toString())
                    .expect(0);
        }

        Fileswarm.Result push = network.home("sites-anna")
                .run("push", weights.getParent().toString(), "model", "--wait")
                .expect(0);
        assertThat(push.err()).containsPattern("site lisbon: 2 of 2 live, .* MiB entered");
        long entered = siteLine().path("bytesImported").asLong();
        assertThat(entered).isGreaterThanOrEqualTo(BYTES);

        publisher.stop();
        startIn("lisbon", "sites-3");
        Path late = network.folder("late");
        network.home("sites-3")
                .run("subscribe", "sites-anna/model", "--into", late.toString(), "--wait")
                .expect(0);

        assertThat(late.resolve("current/weights")).hasSameBinaryContentAs(weights);
        await().atMost(Fileswarm.TIMEOUT).until(() -> siteLine().path("live").asInt() == 3);
        assertThat(siteLine().path("bytesImported").asLong()).isEqualTo(entered);
    }

    @Test
    void why_and_the_metrics_name_the_site_of_the_invitation() throws IOException {
        network.peer("sites-ben");
        Fileswarm ben = network.home("sites-ben");
        ben.run("offer", network.file("sites.bin", 4 * BYTES, 502).toString()).expect(0);
        ben.run("limit", "--up", "128KiB").expect(0);
        Files.writeString(network.folder("sites-cleo").resolve("config.toml"), "metrics-port = 0\n");
        URI metrics = URI.create(startIn("porto", "sites-cleo")
                .await("the metrics are at (\\S+)")
                .group(1));
        Fileswarm cleo = network.home("sites-cleo");

        cleo.run(
                        "get",
                        "sites.bin",
                        "--background",
                        "--into",
                        network.folder("got").toString())
                .expect(0);

        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(cleo.run("why", "sites.bin").out()).contains("the line into site porto"));
        try (InputStream text = metrics.resolve("/metrics").toURL().openStream()) {
            assertThat(text).asString(StandardCharsets.UTF_8).contains("site=\"porto\"");
        }
    }

    private Running startIn(String site, String name) {
        String token = network.tracker().operatorToken();
        String link = network.home("operator")
                .with("FILESWARM_OPERATOR_TOKEN", token)
                .run("admin", "invite", "--site", site)
                .expect(0)
                .out();
        network.home(name).run("join", link.strip(), "--name", name).expect(0);
        return network.peer(name);
    }

    private JsonNode siteLine() {
        return network.home("sites-1")
                .run("rollout", "status", "sites-anna/model", "--json")
                .expect(0)
                .out()
                .lines()
                .map(JsonMapper.shared()::readTree)
                .filter(line -> line.path("type").asString().equals("site"))
                .findFirst()
                .orElseThrow();
    }
}
