package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A restore loses a move whose counter lies in the future, as after a push with a wrong clock. */
@DisabledIfEnvironmentVariable(
        named = "FILESWARM_TEST_MONGODB_URI",
        matches = ".+",
        disabledReason = "copies the embedded store")
@Tag("slow")
@Tag("artifacts")
class FutureCounterTest {
    private static final String SEQUENCE = "/artifacts/anna/model/sequence";

    @TempDir
    Path folder;

    @Test
    void the_first_push_from_a_home_that_never_saw_the_move_goes_live() throws IOException {
        try (PrivateCluster cluster = new PrivateCluster(folder)) {
            Fileswarm writer = cluster.start("writer");
            cluster.start("web");
            cluster.anna.run("writers", "model", "add", "writer").expect(0);
            Path weights = cluster.subscribe("web", "anna/model");
            cluster.anna.run("push", cluster.source("one", "one"), "model").expect(0);
            PrivateCluster.awaitText(weights, "one");
            byte[] backup = Files.readAllBytes(journal());

            // This report raises the next counter without a change to the machine's clock.
            long ahead = Instant.now().plus(Duration.ofDays(30)).toEpochMilli();
            RestPeer witness = RestPeer.register(cluster.network.trackerUrl(), "witness");
            witness.subscribe("anna", "model");
            witness.report("failed", Map.of("highestCounter", ahead));
            cluster.anna.run("push", cluster.source("two", "two"), "model").expect(0);
            PrivateCluster.awaitText(weights, "two");

            cluster.network.tracker().stop();
            Files.write(journal(), backup);
            cluster.network.startTrackerAgain();
            await().atMost(Fileswarm.TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.operator
                                    .send("GET", SEQUENCE, null)
                                    .path("reportedCounter")
                                    .asLong(0))
                            .isGreaterThan(ahead));

            writer.run("push", cluster.source("three", "three"), "anna/model").expect(0);
            PrivateCluster.awaitText(weights, "three");
        }
    }

    private Path journal() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("tracker-home"))) {
            return files.filter(file -> file.endsWith("store.journal"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
