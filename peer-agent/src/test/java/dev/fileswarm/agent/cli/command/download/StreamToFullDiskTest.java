package dev.fileswarm.agent.cli.command.download;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file is sent to standard output, and the disk behind that is full. */
class StreamToFullDiskTest {
    @TempDir
    Path folder;

    private AgentHomes homes;

    @BeforeEach
    void offerAFile() throws IOException {
        homes = new AgentHomes(folder);
        Path file = Files.write(folder.resolve("film.mkv"), TestTree.randomBytes(1, 300_000));
        AgentHomes.succeed(homes.online("bob"), "offer", file.toString());
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void is_told_as_that_whoever_fetches_it(boolean throughRunningAgent) throws IOException {
        CommandLineRunner anna = throughRunningAgent ? homes.online("anna") : homes.registered("anna");

        var ran = anna.runOntoFullDisk("get", "film.mkv", "-o", "-", "--quiet");

        assertThat(ran.err()).isEqualToNormalizingNewlines("""
                fileswarm: cannot write to standard output
                  why: No space left on device
                """);
        assertThat(ran.status()).isEqualTo(ExitStatus.FAILED.code());
    }
}
