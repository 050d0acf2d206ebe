package dev.fileswarm.agent.cli.command.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.shell.PipedConsole;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellDownloadsTest {
    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();

    @Test
    void reports_a_download_that_finished_or_failed_between_two_looks_but_none_from_before_the_first(
            @TempDir Path folder) throws Exception {
        AgentHomes homes = new AgentHomes(folder);
        try {
            CommandLineRunner anna = homes.online("anna");
            CommandLineRunner ben = homes.online("ben");
            PrintStream terminal = new PrintStream(shown, true, StandardCharsets.UTF_8);
            ShellDownloads downloads = new ShellDownloads(
                    new Invocation(ben.surroundings().with(terminal, terminal, null), new GlobalOptions()),
                    new PipedConsole(InputStream.nullInputStream(), terminal, terminal));

            transfer(folder.resolve("earlier.txt"), anna, ben);
            downloads.lookNow();
            transfer(folder.resolve("quick.txt"), anna, ben);
            fail(folder.resolve("blocked.txt"), anna, ben);
            downloads.lookNow();
            downloads.lookNow();

            assertThat(shown.toString(StandardCharsets.UTF_8))
                    .containsOnlyOnce("quick.txt")
                    .containsOnlyOnce("blocked.txt failed")
                    .doesNotContain("earlier.txt");
        } finally {
            homes.stop();
        }
    }

    private static void transfer(Path file, CommandLineRunner from, CommandLineRunner to) throws Exception {
        String name = file.getFileName().toString();
        AgentHomes.succeed(from, "offer", Files.writeString(file, name).toString());
        AgentHomes.succeed(to, "get", name, "--background");
        awaitState(to, name, "finished");
    }

    /** The download fails because the file is not offered. */
    private static void fail(Path file, CommandLineRunner from, CommandLineRunner to) throws Exception {
        String name = file.getFileName().toString();
        String id =
                from.run("id", Files.writeString(file, name).toString()).out().split("\\s", 2)[0];
        String target = file.resolveSibling("into").resolve(name).toString();
        AgentHomes.succeed(to, "get", id, "-o", target, "--background", "--give-up-after", "1");
        awaitState(to, name, "failed");
    }

    private static void awaitState(CommandLineRunner home, String name, String state) {
        await().until(() ->
                home.run("downloads").out().lines().anyMatch(line -> line.contains(name) && line.contains(state)));
    }
}
