package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code subscribe --run} on a machine whose agent already runs. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("servers")
class ServerBesideAgentTest {
    private static final AtomicInteger NODES = new AtomicInteger();

    /** A lock stands for the server's port. A stubborn server ignores SIGTERM, so that it outlives a killed supervisor for a while. */
    private static final String SERVER = """
            exec 8>alive
            flock -n 8 || touch overlap
            echo "$FILESWARM_VERSION $(cat current/name)" >>starts
            echo "$FILESWARM_PATH" >path
            while [ -e hold ]; do sleep 0.1; done
            if grep -q bad current/name; then echo cannot load; exit 1; fi
            [ -e stubborn ] && trap '' TERM
            exec 9>port
            flock 9
            exec sleep 600
            """;

    @TempDir
    Path folder;

    private final String name = "beside-node-" + NODES.incrementAndGet();
    private final String artifact = name + "/model";
    private Network network;
    private Running agent;
    private Fileswarm node;
    private Path into;

    @BeforeEach
    void startAgent(Tracker tracker) throws IOException {
        network = Network.join(tracker, folder);
        agent = network.peer(name);
        node = network.home(name);
        into = network.folder("anna's models");
        Files.writeString(into.resolve("serve"), SERVER);
    }

    @AfterEach
    void stop() {
        network.close();
        assertThat(into.resolve("overlap")).doesNotExist();
    }

    @Test
    @Tag("story")
    void the_server_judges_each_version_and_outlives_the_agent() throws Exception {
        assertThat(node.run(command("--limit-up=1MB/s")).expect(2).err()).contains("already running");
        Running server = node.asProcess().start(command("--ready-port=0", "--json"));
        String url = "http://127.0.0.1:" + server.await(":(\\d+)/metrics").group(1);
        server.await("\"online\":true");
        assertThat(statusOf(url + "/ready")).isEqualTo(503);

        push("one", "--wait").expect(0);
        for (String path : List.of("/ready", "/healthz", "/metrics"))
            assertThat(statusOf(url + path)).isEqualTo(200);
        server.await("model:v1 is live in");
        assertThat(into.resolve("path")).hasContent(into + "/current");
        assertThat(Files.getPosixFilePermissions(into.resolve(".attach")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(node.run("unsubscribe", artifact).err()).contains("stop that command");

        Fileswarm.Result bad = push("bad", "--wait", "--canary=1");
        assertThat(bad.status()).isNotZero();
        assertThat(bad.out() + bad.err()).contains("cannot load");
        assertThat(starts()).containsExactly("v1 one", "v2 bad", "v1 one");

        Files.createFile(into.resolve("hold"));
        push("bad again").expect(0);
        until(() -> starts().contains("v3 bad again"));
        stopAgent();
        Files.delete(into.resolve("hold"));
        until(() -> statusOf(url + "/ready") == 200);
        assertThat(starts()).endsWith("v1 one");

        network.peer(name);
        push("four", "--wait").expect(0);
        assertThat(starts()).endsWith("v4 four");
        server.stop();
        assertThat(node.run("subscriptions").out()).contains("no subscriptions");
    }

    @Test
    void a_stored_subscription_resumes_after_a_kill_has_been_reported() throws Exception {
        node.run("subscribe", artifact, "--into=" + into, "--keep=7").expect(0);
        push("one", "--wait").expect(0);
        Files.createFile(into.resolve("hold"));
        Running server = node.asProcess().start(command());
        server.await("while this command runs the server");
        until(() -> subscriptions().contains("\"starting\""));
        assertThat(subscriptions()).contains("\"run\":\"sh ./serve\"");
        Files.delete(into.resolve("hold"));
        server.await("model:v1 is live in");

        server.kill();
        until(() -> node.run("rollout", "status", artifact, "--json").out().contains("vanished"));
        until(() -> subscriptions().contains("\"keep\":7"));
        push("two", "--wait").expect(0);
        assertThat(starts()).containsExactly("v1 one");
    }

    @Test
    void supervisors_with_and_without_an_own_agent_take_turns() throws Exception {
        push("one").expect(0);
        Files.createFile(into.resolve("stubborn"));
        Running first = node.asProcess().start(command());
        first.await("model:v1 is live in");
        Running second = node.asProcess().start(command());
        second.await("waiting for another process");

        stopAgent();
        first.handle().destroyForcibly();
        second.await("is online at");
        second.await("v1 is healthy");

        second.handle().destroyForcibly();
        second.awaitExit();
        network.peer(name);
        assertThat(node.run("subscriptions").out()).contains("no subscriptions");
        node.asProcess().start(command()).await("model:v1 is live in");
        assertThat(starts()).hasSize(3);
    }

    private String[] command(String... options) {
        List<String> words = new ArrayList<>(List.of(
                "subscribe",
                artifact,
                "--into=" + into,
                "--run=sh ./serve",
                "--check=! flock -n port true",
                "--drain=0s",
                "--stop-timeout=5s"));
        words.addAll(List.of(options));
        return words.toArray(String[]::new);
    }

    private Fileswarm.Result push(String content, String... options) throws IOException {
        Path model = Files.createDirectories(folder.resolve("model"));
        Files.writeString(model.resolve("name"), content);
        List<String> words = new ArrayList<>(List.of("push", model.toString()));
        words.addAll(List.of(options));
        return node.run(words.toArray(String[]::new));
    }

    private void stopAgent() {
        node.run("stop").expect(0);
        agent.awaitExit();
    }

    private String subscriptions() {
        return node.run("subscriptions", "--json").out();
    }

    private List<String> starts() throws IOException {
        return Files.readAllLines(into.resolve("starts"));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Fileswarm.TIMEOUT).until(condition);
    }

    private static int statusOf(String url) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
