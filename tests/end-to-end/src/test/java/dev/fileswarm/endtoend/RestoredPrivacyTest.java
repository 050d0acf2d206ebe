package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** An artifact becomes private after a backup, which is then restored while the owner is away. */
@DisabledIfEnvironmentVariable(
        named = "FILESWARM_TEST_MONGODB_URI",
        matches = ".+",
        disabledReason = "copies the embedded store")
@Tag("slow")
@Tag("members")
class RestoredPrivacyTest {
    @Test
    void holders_stop_serving_it_and_the_owner_makes_it_private_again(@TempDir Path folder) throws IOException {
        try (PrivateCluster cluster = new PrivateCluster(folder)) {
            Fileswarm anna = cluster.anna;
            Fileswarm ben = cluster.start("ben");
            Fileswarm eve = cluster.start("eve");
            cluster.network.home("carla").run("register", "carla").expect(0);
            anna.run("push", cluster.source("model", "first"), "model").expect(0);
            anna.run("push", cluster.source("open", "open"), "open").expect(0);
            cluster.get("ben", true, "anna/model").expect(0);
            cluster.get("ben", true, "anna/open").expect(0);
            Path journal = folder.resolve("tracker-home/tracker/store/store.journal");
            byte[] backup = Files.readAllBytes(journal);

            // The restore gives the name carla back to a key that was never a reader, and forgets dora.
            cluster.operator.send("DELETE", "/peers/carla", null);
            cluster.network.home("second-carla").run("register", "carla").expect(0);
            cluster.network.home("dora").run("register", "dora").expect(0);
            anna.run("push", cluster.source("model", "second"), "model", "--readers", "ben,carla,dora")
                    .expect(0);
            // Ben never fetches the private version, so only an event tells him of the change.
            cluster.subscribe("ben", "anna/model:unused"); // shows when ben has lost his grant
            cluster.stop("anna");
            cluster.network.tracker().stop();
            cluster.stop("ben");
            Files.write(journal, backup);
            cluster.network.startTrackerAgain();
            cluster.start("ben");
            cluster.awaitRevocation("ben");

            cluster.get("eve", true, "anna/open").expect(0);
            assertThat(cluster.get("eve", false, "anna/model:v1").status()).isNotZero();
            assertThat(cluster.gateway("ben", "/artifacts/anna/open/v1/weights").statusCode())
                    .isEqualTo(200);
            assertThat(cluster.gateway("ben", "/artifacts/anna/model/v1/weights")
                            .statusCode())
                    .isEqualTo(404);

            cluster.start("anna");
            await().atMost(Fileswarm.TIMEOUT)
                    .until(() -> eve.run("versions", "anna/model").status() == 3);
            assertThat(ben.run("readers", "anna/model").expect(0).out())
                    .contains("ben")
                    .doesNotContain("carla", "dora");
            anna.run("push", cluster.source("model", "third"), "model").expect(0);
            cluster.get("ben", true, "anna/model").expect(0);
        }
    }

    @Test
    void a_reader_that_gets_a_public_version_after_the_change_stops_serving_it_too(@TempDir Path folder)
            throws IOException {
        try (PrivateCluster cluster = new PrivateCluster(folder)) {
            cluster.start("ben");
            cluster.start("eve");
            cluster.anna.run("push", cluster.source("model", "first"), "model").expect(0);
            cluster.anna.run("push", cluster.source("open", "open"), "open").expect(0);
            Path journal = folder.resolve("tracker-home/tracker/store/store.journal");
            byte[] backup = Files.readAllBytes(journal);

            cluster.anna.run("readers", "model", "add", "ben").expect(0);
            cluster.get("ben", true, "anna/model").expect(0);
            cluster.get("ben", true, "anna/open").expect(0);
            cluster.subscribe("ben", "anna/model:unused"); // shows when ben has lost his grant
            cluster.stop("anna");
            cluster.network.tracker().stop();
            cluster.stop("ben");
            Files.write(journal, backup);
            cluster.network.startTrackerAgain();
            cluster.start("ben");
            cluster.awaitRevocation("ben");

            cluster.get("eve", true, "anna/open").expect(0);
            assertThat(cluster.get("eve", false, "anna/model").status()).isNotZero();
        }
    }
}
