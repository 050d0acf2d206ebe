package dev.fileswarm.agent.cli.command.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code get --confirm-at}, with a file of four chunks. */
class ConfirmedFetchTest {
    private static final int SIZE_BYTES = 4 * 256 * 1024;

    @TempDir
    Path folder;

    private FakeTracker tracker;
    private Thread peer;
    private Path into;

    @BeforeEach
    void offer() throws IOException {
        tracker = FakeTracker.start();
        into = Files.createDirectory(folder.resolve("into"));
        Path file = Files.write(folder.resolve("a.bin"), TestTree.randomBytes(1, SIZE_BYTES));
        CommandLineRunner anna = runner("anna");
        assertThat(anna.run("register", "anna").status()).isZero();
        peer = Thread.ofVirtual().start(() -> anna.run("peer", "anna"));
        await().until(() -> Files.exists(folder.resolve("anna").resolve("agent.json")));
        await().until(() -> anna.run("offer", file.toString()).status() == 0); // not before it is signed in
        assertThat(runner("ben").run("register", "ben").status()).isZero();
    }

    @AfterEach
    void stop() throws InterruptedException {
        runner("anna").run("stop");
        peer.join();
        tracker.close();
    }

    private CommandLineRunner runner(String name) {
        return new CommandLineRunner(folder)
                .with("FILESWARM_HOME", folder.resolve(name).toString())
                .with("FILESWARM_TRACKER", tracker.url());
    }

    private CommandLineRunner.Ran get(String share, String answer) {
        return runner("ben")
                .typing(answer + "\n")
                .run("get", "a.bin", "--into", into.toString(), "--confirm-at", share);
    }

    @Test
    void the_figures_are_what_is_here_whatever_the_share() {
        assertThat(get("0%", "no").err())
                .contains("a.bin: 0 % downloaded, 0 of 4 chunks", "stopped a.bin at 0 %", "nothing was downloaded");
        assertThat(get("50%", "no").err()).contains("a.bin: 50 % downloaded, 2 of 4 chunks", "stopped a.bin at 50 %");

        for (String passed : new String[] {"0%", "10%"}) {
            var ran = get(passed, "no");
            assertThat(ran.status()).isEqualTo(130);
            assertThat(ran.err())
                    .contains(
                            "a.bin: 50 % downloaded, 2 of 4 chunks",
                            "stopped a.bin at 50 %", "the partial data is kept");
        }
        assertThat(get("10%", "yes").out()).contains("a.bin: 100 %");
        assertThat(into.resolve("a.bin")).hasSize(SIZE_BYTES);
    }

    @Test
    void who_says_no_leaves_it_paused() {
        get("50%", "no");

        assertThat(runner("ben").run("downloads").out()).contains("paused").doesNotContain("partial");
    }

    @Test
    void a_program_is_asked_in_json() {
        var ran = runner("ben")
                .typing("no\n")
                .run("get", "a.bin", "--into", into.toString(), "--confirm-at", "50%", "--json");

        assertThat(ran.status()).isEqualTo(130);
        assertThat(ran.err().lines())
                .allMatch(line -> line.startsWith("{\"type\":"))
                .anyMatch(line -> line.startsWith("{\"type\":\"question\",\"message\":\"a.bin: 50 % downloaded"));
    }
}
