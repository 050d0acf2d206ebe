package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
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

/** Today's agent and sidecar use the attachable folder that a release wrote. See tests/compatibility/archives.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.FOURTH)
@Needs(Ability.FILE_MODES)
class ReleasedAttachableTest {
    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "milo");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void a_new_sidecar_gets_the_live_version_without_an_agent() throws Exception {
        Path link = folder.resolve("milo/pod/current");
        Files.delete(link);

        whileAttached(() -> await().until(() -> Files.exists(link)));

        assertThat(link.resolve("config")).hasContent("ranker 2");
    }

    @Test
    void the_agent_remembers_the_sidecar_and_runs_no_hook() throws Exception {
        startAgent();

        JsonNode subscription = cluster.awaitSubscriptions("milo").getFirst();

        assertThat(join(subscription, "state", "liveVersion", "attachable")).isEqualTo("live 2 true");
        assertThat(subscription.requiredAt("/attachments/0/name").asString()).isEqualTo("pod");
        cluster.stopAgent("milo");
        assertThat(folder.resolve("milo/srv/hook-runs")).hasContent("v1\nv2");
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void a_sidecar_at_the_kept_version_catches_up() throws Exception {
        Path pod = folder.resolve("milo/pod");
        Files.delete(pod.resolve("current"));
        Files.createSymbolicLink(pod.resolve("current"), folder.toRealPath().resolve("milo/srv/versions/v1"));
        startAgent();

        whileAttached(() -> await().until(() -> Files.exists(pod.resolve("reloaded-v2"))));

        assertThat(folder.resolve("milo/srv/hook-runs")).hasContent("v1\nv2");
    }

    private void startAgent() {
        cluster.assign(release.responseTo("milo", "/api/v1/assignments"));
        cluster.startAgent("milo");
    }

    private void whileAttached(Runnable action) throws InterruptedException {
        String hook = "touch reloaded-$FILESWARM_VERSION";
        Thread sidecar = Thread.startVirtualThread(() -> cluster.commandLine("milo")
                .run("attach", "srv", "--link", "pod/current", "--name", "pod", "--on-update", hook));
        try {
            action.run();
        } finally {
            sidecar.interrupt();
            sidecar.join();
        }
    }
}
