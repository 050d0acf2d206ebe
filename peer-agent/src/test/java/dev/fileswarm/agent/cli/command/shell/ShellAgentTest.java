package dev.fileswarm.agent.cli.command.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The agent behind one shell, while other terminals use the same home. */
@Timeout(240)
@Tag("slow")
@Tag("chat")
class ShellAgentTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private FakeTracker tracker;
    private CommandLineRunner elsewhere;
    private Invocation invocation;
    private ShellAgent shell;

    @BeforeEach
    void open() throws IOException {
        tracker = FakeTracker.start();
        tracker.addPeer("bob", null, true);
        elsewhere = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
        elsewhere.run("register", "anna");
        PrintStream terminal = new PrintStream(shown, true, StandardCharsets.UTF_8);
        Surroundings outside = elsewhere.surroundings();
        Surroundings surroundings = outside.with(terminal, terminal, outside.answers());
        invocation = new Invocation(surroundings, new GlobalOptions());
        shell = new ShellAgent(invocation, _ -> {});
        shell.start();
    }

    @AfterEach
    void close() {
        shell.close();
        elsewhere.endAgents();
        tracker.close();
    }

    private String shown() {
        return shown.toString(StandardCharsets.UTF_8);
    }

    @Test
    void an_agent_that_was_stopped_elsewhere_stays_so_until_a_command_needs_one() throws Exception {
        startAndFollow();

        assertThat(elsewhere.run("stop").out()).contains("stopped");
        await().until(() -> shown().contains("the agent was stopped"));
        shell.want(true, true); // the prompt is there again

        await().until(() -> elsewhere.agents().findAny().isEmpty());

        assertThat(shell.agent()).isEmpty();
    }

    @Test
    void leaving_ends_the_agent_that_the_shell_has_started_and_that_nobody_else_uses() throws Exception {
        startAndFollow();
        PeopleService people = invocation.agent().running().orElseThrow().people();
        CountDownLatch isHeard = new CountDownLatch(1);
        Thread following = Thread.ofVirtual().start(() -> follow(people, isHeard));
        do {
            tracker.people.deliver("bob", "anna", "and you?", true);
        } while (!isHeard.await(1, TimeUnit.SECONDS)); // the shell may read it before the other terminal follows
        shell.close();

        shell.leave();
        assertThat(shown()).contains("the agent is still running");
        assertThat(elsewhere.run("status").out()).contains("anna at");

        following.interrupt();
        following.join();
        shell.leave();
        await().until(() -> elsewhere.agents().findAny().isEmpty());

        Thread others = Thread.ofVirtual().start(() -> elsewhere.run("peer", "anna"));
        await().until(() -> elsewhere.run("status").out().contains("anna at"));
        shell.leave();
        assertThat(invocation.agent().startedHere()).isEmpty();
        assertThat(elsewhere.run("status").out()).contains("anna at");
        elsewhere.run("stop");
        others.join();
    }

    private static void follow(PeopleService people, CountDownLatch isHeard) {
        try {
            people.follow(_ -> isHeard.countDown());
        } catch (AgentException | IOException | InterruptedException e) {
            // the test has had enough of it
        }
    }

    private void startAndFollow() throws Exception {
        shell.want(true, true);
        invocation.agent().start(); // as long as that takes on a busy machine
        tracker.people.deliver("bob", "anna", "are you there?", true);
        await().until(() -> shown().contains("bob: are you there?"));
    }
}
