package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.transfer.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of a download that runs between two agents, from what they measure. */
class WhyCommandTest {
    @TempDir
    Path folder;

    private final List<Thread> agents = new ArrayList<>();
    private FakeTracker tracker;
    private CommandLineRunner anna;
    private CommandLineRunner ben;

    @BeforeEach
    void offerAFile() throws IOException {
        tracker = FakeTracker.start();
        anna = agent("anna");
        ben = agent("ben");
        succeed(
                anna,
                "offer",
                Files.write(folder.resolve("a.bin"), new byte[32 << 20]).toString());
    }

    @AfterEach
    void stop() throws InterruptedException {
        anna.run("stop");
        ben.run("stop");
        for (Thread agent : agents) agent.join();
        tracker.close();
    }

    @Test
    void a_holder_that_sends_slowly_is_named() throws IOException {
        succeed(anna, "limit", "--up", "200KB/s");

        fetch("tcp");

        Await.until(() -> why().contains("the link to anna, which alone has what is missing"));
    }

    @Test
    void the_own_limit_is_named_also_while_it_makes_good_what_came_in_one_burst() throws IOException {
        succeed(ben, "limit", "--down", "16KiB/s");

        fetch("udp");

        Await.until(() -> why().contains("your limit: 16 kB/s, and 0 kB/s come"));
    }

    private void fetch(String transport) throws IOException {
        Path into = Files.createDirectory(folder.resolve("into"));
        succeed(ben, "get", "a.bin", "--background", "--transport", transport, "--into", into.toString());
    }

    private String why() {
        return ben.run("why", "a.bin").out();
    }

    private CommandLineRunner agent(String name) {
        Path home = folder.resolve(name);
        CommandLineRunner fileswarm = new CommandLineRunner(folder)
                .with("FILESWARM_HOME", home.toString())
                .with("FILESWARM_TRACKER", tracker.url());
        succeed(fileswarm, "register", name);
        agents.add(Thread.ofVirtual().start(() -> fileswarm.run("peer", name)));
        Await.until(() -> Files.exists(home.resolve("agent.json")));
        return fileswarm;
    }

    private static void succeed(CommandLineRunner fileswarm, String... arguments) {
        var ran = fileswarm.run(arguments);
        assertThat(ran.status()).as(ran.err()).isZero();
    }
}
