package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Homes at one tracker, and their agents, which the command line starts in this process. */
public final class AgentHomes {
    private final Path folder;
    private final FakeTracker tracker = FakeTracker.start();
    private final Map<CommandLineRunner, Thread> agents = new LinkedHashMap<>();

    public AgentHomes(Path folder) throws IOException {
        this.folder = folder;
    }

    /** A home in which the name is registered. */
    public CommandLineRunner registered(String name) throws IOException {
        CommandLineRunner home = new CommandLineRunner(Files.createDirectories(folder.resolve(name)))
                .with("FILESWARM_TRACKER", tracker.url());
        succeed(home, "register", name);
        return home;
    }

    public FakeTracker tracker() {
        return tracker;
    }

    /** Runs {@code inbox}, which prints each message once, until it has printed the text. Returns all that it has printed. */
    public static String awaitInbox(CommandLineRunner user, String text) {
        StringBuilder inbox = new StringBuilder();
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(
                        () -> assertThat(inbox.append(user.run("inbox").out())).contains(text));
        return inbox.toString().strip();
    }

    /** A home whose agent is online. */
    public CommandLineRunner online(String name) throws IOException {
        return start(registered(name), name);
    }

    /** An online home that loses a version when its pushed files change. */
    public CommandLineRunner onlineWithoutPushCache(String name) throws IOException {
        CommandLineRunner home = registered(name);
        Files.writeString(HomeFile.CONFIG.in(home.home()), "push-cache-size = \"0\"\n", StandardOpenOption.APPEND);
        return start(home, name);
    }

    /** Starts the agent of a home, and waits until it is online. */
    public CommandLineRunner start(CommandLineRunner home, String name) {
        agents.put(home, Thread.startVirtualThread(() -> home.run("peer", name, "--bind", "127.0.0.1")));
        await().until(() -> Files.exists(HomeFile.AGENT_ADDRESS.in(home.home()))
                && home.run("status").out().contains("connected"));
        return home;
    }

    public static void succeed(CommandLineRunner home, String... arguments) {
        var ran = home.run(arguments);
        assertThat(ran.status()).as(ran.err()).isZero();
    }

    /** Returns when the agent of the home serves nothing any more. */
    public void stop(CommandLineRunner home) {
        succeed(home, "stop");
        Threads.awaitEnd(agents.remove(home));
    }

    public void stop() throws InterruptedException {
        agents.keySet().forEach(home -> home.run("stop"));
        for (Thread agent : agents.values()) agent.join();
        tracker.close();
    }
}
