package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Machines that can only connect out. Each advertises the tracker's port instead of its own, so that every connection to it fails.
 * {@code benchmarks/nat} uses real NAT. The tracker is not shared, because {@code doctor} tries all online members.
 */
@Tag("slow")
@Tag("transfers")
class ClosedNetworksTest {
    private static Tracker tracker;

    @TempDir
    Path folder;

    private Network network;
    private Path file;

    @BeforeAll
    static void startTracker(@TempDir Path home) {
        tracker = Tracker.start(Fileswarm.inProcess(home));
    }

    @AfterAll
    static void stopTracker() {
        tracker.close();
    }

    @BeforeEach
    void join(TestInfo test) throws IOException {
        network = Network.join(tracker, folder);
        file = network.file("data.bin", 600_000, test.getDisplayName().hashCode());
    }

    @AfterEach
    void leave() {
        network.close();
    }

    @Test
    void a_closed_machine_serves_an_offer_and_doctor_accepts_it() throws IOException {
        Fileswarm laptop = closed("sharer");
        laptop.run("offer", file.toString()).expect(0);
        network.peer("taker");

        network.home("taker")
                .run("get", "data.bin", "--into", folder.toString())
                .expect(0);

        assertThat(folder.resolve("data.bin")).hasSameBinaryContentAs(file);
        assertThat(laptop.run("doctor").expect(0).out()).contains("serves by connecting out (tested with taker)");
    }

    @Test
    void a_gateway_reads_from_a_closed_machine() throws IOException {
        closed("author").run("push", file.getParent().toString(), "site").expect(0);
        network.home("edge").run("register", "edge").expect(0);
        Running gateway = network.home("edge").start("gateway", "--port", "0");
        gateway.await("is online at ");
        String port = gateway.await("the gateway is at .*:(\\d+)/").group(1);

        try (InputStream body = URI.create("http://127.0.0.1:" + port + "/artifacts/author/site/v1/data.bin")
                .toURL()
                .openStream()) {
            assertThat(body).hasBinaryContent(Files.readAllBytes(file));
        }
    }

    @Test
    void a_gateway_reads_from_a_closed_mirror() throws Exception {
        try (StandInHub hub = new StandInHub()) {
            byte[] weights = Files.readAllBytes(file);
            hub.add("org/model", Map.of("model.bin", weights));
            hub.usedBy(closed("mirror"))
                    .run("gateway", "--port=0", "--mirror=hf://org/*")
                    .expect(0);
            network.home("reader").run("register", "reader").expect(0);
            Running gateway = network.home("reader").start("gateway", "--port=0", "--trust=mirror");
            URI url = URI.create(gateway.await("gateway is at (\\S+)/").group(1) + "/org/model/resolve/main/model.bin");

            // Requests fail until the mirror has published its patterns, and the tracker has found it closed.
            await().atMost(Fileswarm.TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        try (InputStream body = url.toURL().openStream()) {
                            assertThat(body.readAllBytes()).isEqualTo(weights);
                        }
                    });
        }
    }

    @Test
    void two_closed_machines_are_told_that_there_is_no_path_until_a_reader_bridges_them() throws Exception {
        Fileswarm anna = closed("anna");
        anna.run("doctor").expect(0); // waits for the tracker's probe
        Fileswarm office = closed("office");
        assertThat(office.run("doctor").expect(1).out()).contains("no path to anna", "port-range");
        network.peer("bridge");
        subscribe("office");

        Running push = anna.start("push", file.getParent().toString(), "model", "--readers", "office,bridge", "--wait");
        push.await("no path to office: .*subscribe a machine that both sides can reach");
        push.await("anna: no path");
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(office.run("why").out()).contains("anna: no path", "open a port"));

        network.home("bridge")
                .run(
                        "subscribe",
                        "anna/*",
                        "--archive",
                        "--into",
                        folder.resolve("at-bridge").toString())
                .expect(0);
        assertThat(push.awaitExit()).as(push.output()).isZero();
        assertThat(folder.resolve("at-office/current/data.bin")).hasSameBinaryContentAs(file);

        // The limit keeps the archive from completing a copy, which would also silence the warning.
        network.home("bridge").run("limit", "--down", "16KiB/s").expect(0);
        network.file("more.bin", 4_000_000, 1);
        assertThat(anna.run("push", file.getParent().toString(), "model")
                        .expect(0)
                        .err())
                .doesNotContain("no path");
    }

    private void subscribe(String machine) {
        network.home(machine)
                .run(
                        "subscribe",
                        "anna/model",
                        "--into",
                        folder.resolve("at-" + machine).toString())
                .expect(0);
    }

    private Fileswarm closed(String name) throws IOException {
        Fileswarm home = network.home(name);
        home.run("register", name).expect(0);
        String settings = "bind = \"127.0.0.1\"\nport-range = \"21000-21999\"\ntcp-port = "
                + URI.create(tracker.url()).getPort() + "\n";
        Files.writeString(folder.resolve(name).resolve("config.toml"), settings, StandardOpenOption.APPEND);
        network.peer(name);
        return home;
    }
}
