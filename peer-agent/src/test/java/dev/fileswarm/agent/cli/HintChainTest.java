package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types what each hint says, through the states without a tracker, a name, an agent and a gateway, until the first command works. */
@Tag("slow")
@Tag("commands")
@Timeout(60)
class HintChainTest {
    private static final Pattern HINT = Pattern.compile("try: .*?fileswarm ([^;(\\n]+)");

    private final List<String> typed = new ArrayList<>();
    private CommandLineRunner user;
    private FakeTracker tracker;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("talk.pdf"), "slides");
        user = new CommandLineRunner(folder).with("USER", "anna");
        tracker = FakeTracker.start();
        AgentHomes.succeed(
                new CommandLineRunner(Files.createDirectory(folder.resolve("ben"))),
                "--tracker",
                tracker.url(),
                "register",
                "ben");
    }

    @AfterEach
    void stop() {
        user.endAgents();
        tracker.close();
    }

    /** An unknown command is replaced by its hint, and so is one that the hint repeats with more options. */
    private Ran follow(String line) {
        assertThat(typed).as("the hints lead in a circle").hasSizeLessThan(10);
        typed.add(line);
        Ran ran = user.run(
                line.replace("'LINK'", tracker.url()).replace("NAME", "ben").split(" "));
        if (ran.status() == 0) return ran;
        Matcher hint = HINT.matcher(ran.err());
        assertThat(hint.find())
                .as("no command follows %s: %s", typed, ran.err())
                .isTrue();
        String next = hint.group(1).strip();
        assertThat(next).as("a hint that never returns").doesNotStartWith("gateway");
        if (next.startsWith("join")) assertThat(ran.err()).contains("fileswarm tracker");
        Ran end = follow(next);
        return ran.err().contains("unknown command") || next.startsWith(line.split(" ", 2)[0]) ? end : follow(line);
    }

    @ParameterizedTest
    @CsvSource({
        "offer talk.pdf",
        "link talk.pdf",
        "link talk.pdf --start-gateway",
        "page",
        "sync .",
        "push .",
        "gateway",
        "inbox"
    })
    void with_nothing_running_the_first_hint_names_the_tracker_and_join(String line) {
        assertThat(user.run(line.split(" ")).err())
                .contains("fileswarm tracker", "fileswarm join http://127.0.0.1:8420")
                .doesNotContain("register ");
    }

    @Test
    void a_terminal_says_how_to_start_a_tracker_before_it_asks_for_one() {
        assertThat(user.onTerminal().run("offer", "talk.pdf").err())
                .containsSubsequence("fileswarm tracker", "Join link or");
    }

    @Test
    void link_keeps_its_error_code_in_a_home_without_a_name() {
        assertThat(user.run("link", "talk.pdf", "--json").err()).contains("\"code\":\"gateway-not-running\"");
    }

    @Test
    void the_hints_lead_from_nothing_to_a_link() {
        assertThat(follow("link talk.pdf").out()).contains("/links/");
    }

    @Test
    void the_hints_lead_from_another_programs_word_to_an_offer() {
        assertThat(follow("send talk.pdf").out()).contains("offered talk.pdf");
    }
}
