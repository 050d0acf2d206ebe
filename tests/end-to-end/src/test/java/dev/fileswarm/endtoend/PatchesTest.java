package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Patches through the commands and a real tracker. The agent's {@code PatchUpdatesTest} has the formats and the other faults. */
@Tag("slow")
@Tag("downloads")
class PatchesTest {
    @TempDir
    Path folder;

    @Test
    void a_jobs_private_patch_reaches_only_readers() throws IOException {
        try (PrivateCluster cluster = new PrivateCluster(folder)) {
            cluster.start("ben");
            cluster.start("eve");
            String first = checkpoint(1, 9);
            cluster.anna.run("push", first, "model", "--readers", "ben").expect(0);
            Path weights = cluster.subscribe("ben", "anna/model");
            cluster.anna.run("rollout", "status", "model", "--wait").expect(0);
            Fileswarm job = cluster.network
                    .home("runner")
                    .with("FILESWARM_JOIN_LINK", cluster.network.trackerUrl())
                    .with(
                            "FILESWARM_WRITER_KEY",
                            cluster.anna
                                    .run("writers", "model", "add", "ci", "--new-key")
                                    .expect(0)
                                    .out()
                                    .strip());
            String second = checkpoint(2, 9);

            assertThat(job.run("push", second, "anna/model", "--reuse", first, "--wait")
                            .expect(0)
                            .err())
                    .contains("the patch from v1 has");

            assertThat(Files.mismatch(weights, Path.of(second, "weights"))).isEqualTo(-1);
            String patch = cluster.rest("anna")
                    .send("GET", "/artifacts/anna/model/versions/2", null)
                    .at("/attributes/patch")
                    .asString()
                    .substring("v1/".length());
            assertThat(cluster.get("eve", false, patch, "--from", "ben").status())
                    .isNotZero();
            assertThat(cluster.get("anna", true, "anna/model", "--json")
                            .expect(0)
                            .out())
                    .as("ben serves it")
                    .contains("applying the patch");
        }
    }

    @Test
    void a_kill_while_applying_costs_only_time() throws IOException {
        try (PrivateCluster cluster = new PrivateCluster(folder)) {
            Fileswarm ben = cluster.network.home("ben");
            ben.run("register", "ben").expect(0);
            Path into = cluster.network.folder("srv");
            String[] get = {"get", "anna/model", "--into", into.toString(), "--json"};
            String first = checkpoint(1, 96);
            cluster.anna.run("push", first, "model").expect(0);
            ben.run(get).expect(0);
            String second = checkpoint(2, 96);
            cluster.anna.run("push", second, "model").expect(0);

            Running update = ben.asProcess().start(get);
            update.await("applying the patch");
            update.kill();
            ben.run(get).expect(0);

            assertThat(Files.mismatch(into.resolve("model/weights"), Path.of(second, "weights")))
                    .isEqualTo(-1);
        }
    }

    private String checkpoint(int step, int mebibytes) throws IOException {
        byte[] bytes = new byte[mebibytes << 20];
        new Random(1).nextBytes(bytes);
        for (int at = 2 * step; at < bytes.length; at += 100) bytes[at]++;
        Path checkpoint = Files.createDirectory(folder.resolve("step-" + step));
        Files.write(checkpoint.resolve("weights"), bytes);
        return checkpoint.toString();
    }
}
