package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The life of private artifacts as their users see it. Each test has its own artifact and machines. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("members")
class PrivateTransfersTest {
    private PrivateCluster cluster;
    private Fileswarm anna;

    @BeforeAll
    void start(@TempDir Path folder) {
        cluster = new PrivateCluster(folder);
        anna = cluster.anna;
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void a_subscriber_follows_while_it_is_a_reader() throws IOException {
        cluster.start("ben");
        Path weights = cluster.subscribe("ben", "anna/model");
        assertThat(anna.run("push", cluster.source("model", "v1"), "model", "--readers", "@gpu")
                        .expect(0)
                        .err())
                .contains("no machine is in this group");
        cluster.operator.send("PUT", "/members/ben/groups/first", null);
        assertThat(anna.run("rollout", "start", "model:v1", "--tag", "latest", "--canary", "@first")
                        .expect(3)
                        .err())
                .contains("no machine in @first");

        cluster.operator.send("PUT", "/members/ben/groups/gpu", null);
        PrivateCluster.awaitText(weights, "v1");

        cluster.operator.send("DELETE", "/members/ben/groups/gpu", null);
        assertThat(cluster.get("ben", false, "anna/model").err()).contains("no artifact");

        // The tag that seemed removed comes back with the same move.
        anna.run("readers", "model", "add", "ben").expect(0);
        cluster.get("ben", true, "anna/model").expect(0);
        anna.run("push", cluster.source("model", "v2"), "model", "--wait").expect(0);
        PrivateCluster.awaitText(weights, "v2");
        assertThat(anna.run("readers", "model").expect(0).out()).contains("@gpu", "ben", "active");
    }

    @Test
    void a_running_download_stalls_while_its_machine_is_no_reader() throws IOException {
        Fileswarm hal = cluster.start("hal");
        anna.run("push", cluster.source("slow", "slow"), "slow", "--readers", "hal")
                .expect(0);
        Path into = cluster.network.folder("hal-into");
        hal.run("limit", "--down", "16KiB/s").expect(0);
        Running download = hal.start("get", "anna/slow", "--into", into.toString(), "--json");
        download.await("\"state\":\"transferring\"");

        anna.run("readers", "slow", "remove", "hal").expect(0);
        hal.run("limit", "--down", "off").expect(0);
        assertThat(download.endsWithin(1_500)).isFalse();

        anna.run("readers", "slow", "add", "hal").expect(0);
        assertThat(download.awaitExit()).isZero();
        PrivateCluster.awaitText(into.resolve("slow/weights"), "slow");
    }

    @Test
    void an_import_that_becomes_private_gets_a_new_version_and_a_warning() throws Exception {
        try (StandInHub hub = new StandInHub()) {
            hub.add("org/gated", Map.of("config.json", StandInHub.bytes("{}")));
            Fileswarm importer = hub.usedBy(anna);
            importer.run("import", "hf://org/gated").expect(0);

            Fileswarm.Result again = importer.run("import", "hf://org/gated", "--readers", "@lab")
                    .expect(0);

            assertThat(again.err()).contains("earlier versions were public");
            assertThat(again.out()).contains(":v2", "--private");
            assertThat(new RestPeer(cluster.network.trackerUrl(), "stranger", "")
                            .send("GET", "/artifacts?q=gated", null)
                            .path("items"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"'',invalid reader", "'@gpu,',invalid reader", "nemo,@nemo", "@GPU,lower case"})
    void a_push_with_a_wrong_reader_publishes_nothing(String readers, String error) throws IOException {
        Fileswarm.Result refused = anna.run("push", cluster.source("typo", "typo"), "typo", "--readers", readers);

        assertThat(refused.status()).isNotZero();
        assertThat(refused.err()).contains(error);
        assertThat(cluster.operator.request("GET", "/artifacts/anna/typo", null).statusCode())
                .isEqualTo(404);
    }

    @Test
    void an_unfinished_download_stays_private_across_a_restart() throws IOException {
        Fileswarm fay = cluster.start("fay");
        cluster.start("gus");
        anna.run("push", cluster.source("half", "half"), "half", "--readers", "fay")
                .expect(0);
        Path into = cluster.network.folder("fay-into");
        fay.typing("n\n", "get", "anna/half", "--into", into.toString(), "--confirm-at", "50%");
        cluster.stop("fay");
        cluster.start("fay");

        assertThat(fay.run("downloads").expect(0).out()).contains("half", "paused");
        cluster.get("gus", false, bodyOf("half"), "--chunks", "0").expect(5);
        fay.run("resume", "half").expect(0);
        PrivateCluster.awaitText(into.resolve("half/weights"), "half");
    }

    @Test
    @Order(Integer.MAX_VALUE) // stops the publisher and the tracker
    void readers_serve_each_other_without_the_publisher_and_after_a_restart_without_the_tracker() throws IOException {
        Fileswarm cleo = cluster.start("cleo");
        for (String machine : List.of("dora", "eve")) cluster.start(machine);
        anna.run("push", cluster.source("data", "data"), "data", "--readers", "cleo,dora")
                .expect(0);
        String body = bodyOf("data");
        cluster.get("cleo", true, "anna/data").expect(0);
        cluster.stop("anna");
        assertThat(cluster.network.home("dora").run("ls", "anna/data").expect(0).out())
                .contains("weights");
        assertThat(cluster.network.folder("cleo").resolve("store/trees"))
                .as("where earlier releases look")
                .doesNotExist();

        // Without a tracker, cleo can only dial the owners of the offers that she has seen.
        for (String machine : List.of("dora", "eve")) {
            cluster.network
                    .home(machine)
                    .run("offer", cluster.network.file(machine + ".bin", 10, 1).toString())
                    .expect(0);
        }

        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(cleo.run("list", "--cached").out()).contains("dora.bin", "eve.bin"));
        cluster.network.tracker().stop();
        cluster.stop("cleo");
        cluster.start("cleo");
        cluster.get("cleo", true, "dora.bin", "eve.bin").expect(0);

        cluster.network
                .home("eve")
                .run("get", body, "-o", "-", "--give-up-after", "1")
                .expect(5);
        cluster.get("dora", true, "anna/data").expect(0);
    }

    private String bodyOf(String artifact) {
        return cluster.operator
                .send("GET", "/artifacts/anna/" + artifact + "/versions/1", null)
                .path("body")
                .asString();
    }
}
