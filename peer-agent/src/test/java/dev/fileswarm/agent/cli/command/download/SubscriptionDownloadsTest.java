package dev.fileswarm.agent.cli.command.download;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How {@code why} and {@code downloads} show subscriptions. */
@Tag("slow")
@Tag("rollouts")
@Timeout(60)
class SubscriptionDownloadsTest {
    @TempDir
    Path folder;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private CommandLineRunner terminal;
    private Path disk;

    @BeforeEach
    void push() throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        ben = homes.online("ben");
        terminal = new CommandLineRunner(folder.resolve("ben")).onTerminal();
        disk = Files.createDirectory(folder.resolve("disk"));
        Path source =
                new TestTree().file("weights", TestTree.randomBytes(1, 8 << 20)).writeFolder(folder.resolve("model"));
        succeed(anna, "push", source.toString());
        homes.tracker().assignments.release("anna/model");
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void why_gives_the_reason_of_a_failed_subscription() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(disk, 1_024)) {
            subscribe();
            await().until(() -> ben.run("subscriptions").out().contains("failed"));

            assertThat(terminal.run("why").out())
                    .contains("anna/model", "v1 has failed", "not enough space")
                    .doesNotContain("no downloads");
            for (String name : new String[] {"model", "anna/model", "anna/model:latest", "anna/model:v1"}) {
                var piped = ben.run("why", name);
                assertThat(piped.status()).as(name).isZero();
                assertThat(piped.out()).contains("not enough space");
            }
            assertThat(ben.run("why", "--json").out()).contains("\"type\":\"failed\"", "not enough space");
            assertThat(ben.run("why", "anna/model", "anna/mod").err()).contains("no such download");
        }
    }

    @Test
    void a_download_is_shown_with_its_artifact() {
        startSlowDownload();

        for (String command : new String[] {"why", "downloads"}) {
            assertThat(terminal.run(command).out()).contains("anna/model:v1");
            assertThat(ben.run(command, "--json").out()).contains("\"name\":\"v1\"", "\"reference\":\"anna/model:v1\"");
        }
        assertThat(ben.run("why").out()).startsWith("anna/model:v1");
        var piped = ben.run("downloads");
        assertThat(piped.out()).containsPattern("(?m)^v1").doesNotContain("anna/model");
        assertThat(piped.err()).contains("v1 is anna/model:v1");
    }

    @Test
    void a_download_without_a_source_is_explained() {
        startSlowDownload();
        succeed(anna, "stop");
        await().until(() -> ben.run("subscriptions").out().contains("waiting"));

        assertThat(ben.run("why").out()).contains("v1 is pending\n").doesNotContain("waiting for v1");
    }

    @Test
    void a_download_that_the_next_agent_finishes_is_not_listed() {
        startSlowDownload();
        succeed(ben, "stop");
        succeed(anna, "limit", "--up", "off");
        homes.start(ben, "ben");
        await().until(() -> Files.exists(disk.resolve("model/current")));

        assertThat(ben.run("downloads").out()).isEqualTo("no downloads\n");
    }

    private void startSlowDownload() {
        succeed(anna, "limit", "--up", "100KB/s");
        subscribe();
        await().until(() -> ben.run("downloads").out().matches("(?s).* [1-9]\\d? %.*"));
    }

    private void subscribe() {
        succeed(ben, "subscribe", "anna/model", "--into", disk.resolve("model").toString());
    }
}
