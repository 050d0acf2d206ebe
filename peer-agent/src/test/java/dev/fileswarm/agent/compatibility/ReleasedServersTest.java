package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** Today's supervisors and checks continue in the folders that a release's have left. See tests/compatibility/models.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.FIFTH)
@Needs(Ability.FILE_MODES)
class ReleasedServersTest {
    /** The commands of the recording. */
    private static final String SERVER =
            "echo \"$FILESWARM_VERSION\" >> starts; trap \"rm up; exit\" TERM; touch up; sleep 600 & wait";

    private static final String CHECK = "test -e up";

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "pia", "quin", "ravi", "rita", "sam");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void the_server_starts_on_the_live_version_under_the_released_verdict() throws Exception {
        Path state = folder.resolve("quin/srv/.fileswarm/state.json");
        FileTime recorded = Files.getLastModifiedTime(state);
        cluster.assign(release.responseTo("quin", "/api/v1/assignments"));

        cluster.startAgent("quin", "subscribe", "pia/engine", "--into", "srv", "--run", SERVER, "--check", CHECK);

        awaitCommand().until(() -> rows("quin").contains("pia/engine live 2 healthy"));
        cluster.stopAgent("quin");
        assertThat(folder.resolve("quin/srv/starts")).hasContent("v1\nv2\nv2");
        // A new verdict needs a switch, which is written here before it begins.
        assertThat(Files.getLastModifiedTime(state)).isEqualTo(recorded);
    }

    @Test
    void a_sidecar_learns_that_its_predecessor_was_killed_and_starts_the_server() throws Exception {
        cluster.assign(release.responseTo("ravi", "/api/v1/assignments"));
        cluster.startAgent("ravi");
        // The check fails until the test has seen the reason.
        Thread sidecar = Thread.startVirtualThread(() -> cluster.commandLine("ravi")
                .run(
                        "attach",
                        "srv",
                        "--link",
                        "pod/current",
                        "--name",
                        "pod",
                        "--run",
                        SERVER,
                        "--check",
                        CHECK + " -a -e seen"));
        try {
            awaitCommand()
                    .until(() -> cluster.run("ravi", "subscriptions").toString().contains("supervisor was killed"));
            Files.createFile(folder.resolve("ravi/pod/seen"));
            awaitCommand().until(() -> rows("ravi").contains("pia/engine live 2 healthy"));
        } finally {
            sidecar.interrupt();
            sidecar.join();
        }

        assertThat(folder.resolve("ravi/pod/starts")).hasContent("v1\nv2\nv2");
    }

    @Test
    void a_stored_check_runs_again_and_a_pin_stays_at_its_version() {
        cluster.assign(release.responseTo("sam", "/api/v1/assignments"));

        cluster.startAgent("sam");

        awaitCommand().until(() -> rows("sam").contains("pia/engine live 2 healthy"));
        cluster.awaitSubscriptions("sam");
        assertThat(rows("sam")).contains("rita/journal:v1 live 1 unchecked");
        assertThat(folder.resolve("sam/srv/current/entry")).hasContent("journal 1");
    }

    private List<String> rows(String peer) {
        return cluster.run(peer, "subscriptions").stream()
                .filter(line -> line.has("artifact"))
                .map(row -> join(row, "artifact", "state", "liveVersion") + " "
                        + row.at("/health/status").asString("unchecked"))
                .toList();
    }
}
