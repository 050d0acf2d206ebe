package dev.fileswarm.agent.cli.command.download;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static dev.fileswarm.protocol.content.ChunkLayout.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of a download that runs between two agents, from what they measure. */
@Tag("slow")
@Tag("downloads")
class WhyCommandTest {
    @TempDir
    Path folder;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;

    @BeforeEach
    void offerAFile() throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        ben = homes.online("ben");
        succeed(
                anna,
                "offer",
                Files.write(folder.resolve("a.bin"), TestTree.randomBytes(1, 32 << 20))
                        .toString());
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_holder_that_sends_slowly_is_named() throws IOException {
        succeed(anna, "limit", "--up", "200KB/s");

        fetch();

        await().until(() -> why().contains("anna is the only source"));
        await().until(() ->
                why().contains("the network or the sender; check for an upload limit on anna: fileswarm limit"));
    }

    @Test
    void the_own_limit_is_named_and_no_more_is_asked_for_than_it_allows() throws IOException {
        succeed(ben, "limit", "--down", "16KiB/s");
        long startNanos = System.nanoTime();

        fetch();

        await().until(() -> why().contains("your download limit is 16 kB/s") && bytes(ben, "down") > 2 * BLOCK_BYTES);
        long sentBytes = bytes(anna, "up");
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        assertThat(sentBytes).isLessThan((seconds + 4) * BLOCK_BYTES);
    }

    private void fetch() throws IOException {
        Path into = Files.createDirectory(folder.resolve("into"));
        succeed(ben, "get", "a.bin", "--background", "--into", into.toString());
    }

    private static long bytes(CommandLineRunner home, String direction) {
        return Long.parseLong(
                home.run("limit", "--json").out().replaceAll("(?s).*\"" + direction + "Bytes\":(\\d+).*", "$1"));
    }

    private String why() {
        return ben.run("why", "a.bin").out();
    }
}
