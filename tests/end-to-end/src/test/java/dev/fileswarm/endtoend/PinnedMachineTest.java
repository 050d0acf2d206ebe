package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A subscriber is pinned by a command and by its settings. */
@Tag("slow")
@Tag("rollouts")
class PinnedMachineTest {
    @TempDir
    Path folder;

    @Test
    void a_pinned_machine_leaves_the_rollout_and_switches_without_the_tracker() throws IOException {
        try (PrivateCluster cluster = new PrivateCluster(folder)) {
            Fileswarm web = cluster.start("web");
            Path weights = cluster.subscribe("web", "anna/model");
            String into = weights.getParent().getParent().toString();
            cluster.anna
                    .run("push", cluster.source("one", "one"), "model", "--wait")
                    .expect(0);
            cluster.anna
                    .run("push", cluster.source("two", "two"), "model", "--wait")
                    .expect(0);

            assertThat(web.run("subscribe", "anna/model:v9", "--into", into)
                            .expect(3)
                            .err())
                    .contains("v9");
            web.run("subscribe", "anna/model:v2", "--into", into, "--wait").expect(0);
            await().atMost(Fileswarm.TIMEOUT)
                    .until(() -> cluster.anna
                            .run("rollout", "status", "model", "--json")
                            .out()
                            .contains("\"subscribers\":0"));

            cluster.stop("anna");
            cluster.network.tracker().stop();
            web.run("subscribe", "anna/model:v1", "--into", into, "--wait").expect(0);
            assertThat(weights).hasContent(PrivateCluster.text("one"));
            assertThat(web.run("subscriptions").out()).contains("v1 (pinned)");
            assertThat(web.run("subscriptions", "--json").out()).contains("\"pinned\":true");

            cluster.stop("web");
            Files.writeString(
                    folder.resolve("web/config.toml"),
                    "\n[[subscription]]\nartifact = 'anna/model:v2'\ninto = '" + into + "'\n",
                    StandardOpenOption.APPEND);
            cluster.start("web");
            PrivateCluster.awaitText(weights, "two");
        }
    }
}
