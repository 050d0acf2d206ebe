package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Canary rollouts on two attachable nodes: one has a server with a hook, and the other a job without. */
@Tag("slow")
@Tag("servers")
class AttachedCanaryTest {
    @TempDir
    Path folder;

    private Network network;
    private Path source;

    @Test
    void only_an_attached_hook_or_a_promotion_lets_a_version_pass_the_canaries() throws Exception {
        try (Network started = Network.start(folder)) {
            network = started;
            source = network.folder("app");
            network.peers("anna", "node-1", "node-2");
            for (String node : List.of("node-1", "node-2"))
                network.home(node)
                        .run("subscribe", "anna/app", "--attachable", "--into", cacheOf(node))
                        .expect(0);
            push("first", "--wait").expect(0);

            try (Running _ = attach("node-2", "job", "--quiet");
                    Running server = attach("node-1", "server", "--on-update=! grep broken $FILESWARM_PATH/name")) {
                awaitStatus("node-1: attached: server v1", "node-2: attached: job v1 (no hook)");
                a_hook_that_succeeds_releases_the_version();
                a_hook_that_fails_halts_the_rollout_and_is_named();
                server.stop();
                without_a_hook_the_rollout_waits_for_a_promotion();
            }
        }
    }

    private void a_hook_that_succeeds_releases_the_version() throws IOException {
        push("second", "--wait").expect(0);

        assertThat(JsonLines.of(anna("rollout status app --json").out()))
                .filteredOn(line -> line.has("peer"))
                .map(line -> line.path("peer").asString() + " " + line.path("canary") + " " + line.path("judged") + " "
                        + line.at("/attachments/0/version"))
                .containsExactly("node-1 true true 2", "node-2 false false 1");
    }

    private void a_hook_that_fails_halts_the_rollout_and_is_named() throws IOException {
        assertThat(push("broken", "--wait").expect(1).err())
                .contains("is halted", "the hook of server", "server v2 (hook failed)");

        assertThat(Path.of(cacheOf("node-2"), "current/name")).hasContent("second");
        assertThat(network.home("node-1").run("subscriptions").expect(0).err())
                .contains("attached: server v2 (hook failed)");
        assertThat(network.home("node-1")
                        .run("subscriptions", "--json")
                        .expect(0)
                        .out())
                .contains("\"hasFailed\":true");
    }

    private void without_a_hook_the_rollout_waits_for_a_promotion() throws IOException {
        push("fourth", "--batch=1").expect(0);
        try (Running wait = network.home("anna").start("rollout", "status", "app", "--wait")) {
            wait.await("no subscriber can be a canary.*rollout promote anna/app");
            assertThat(Path.of(cacheOf("node-1"), "current/name")).hasContent("second");

            anna("rollout promote app");

            assertThat(wait.awaitExit()).isZero();
        }
        assertThat(Path.of(cacheOf("node-1"), "current/name")).hasContent("fourth");
    }

    private Running attach(String node, String name, String option) throws IOException {
        String link = network.folder(name + "-run").resolve("current").toString();
        return network.home(name).start("attach", cacheOf(node), "--link", link, "--name", name, option);
    }

    private void awaitStatus(String... notes) {
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(anna("rollout status app").err()).contains(notes));
    }

    private Fileswarm.Result push(String text, String option) throws IOException {
        Files.writeString(source.resolve("name"), text);
        return network.home("anna").run("push", source.toString(), "--snapshot", "--canary=100%", option);
    }

    private Fileswarm.Result anna(String command) {
        return network.home("anna").run(command.split(" ")).expect(0);
    }

    private String cacheOf(String node) {
        return folder.resolve(node + "-cache").toString();
    }
}
