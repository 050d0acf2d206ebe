package dev.fileswarm.agent.cli.command.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.shell.ShellCompletion.Suggestion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Tab offers at the shell's prompt. */
class LineCompletionTest {
    @TempDir
    Path folder;

    private LineCompletion completion;

    @BeforeEach
    void knowSomebody() {
        Surroundings surroundings = new CommandLineRunner(folder).surroundings();
        completion = new LineCompletion(new Invocation(surroundings, new GlobalOptions()), new LineCompletion.Known() {
            @Override
            public List<String> fileNames() {
                return List.of("big.iso");
            }

            @Override
            public List<String> peerNames() {
                return List.of("anna", "ben");
            }
        });
    }

    private List<String> after(String... before) {
        return completion.suggest(List.of(before), "").stream()
                .map(Suggestion::word)
                .toList();
    }

    @Test
    void actions_are_offered_and_then_their_own_arguments() {
        assertThat(after("service")).containsExactly("install", "uninstall", "restart", "status");
        assertThat(after("help", "service")).isEqualTo(after("service"));
        assertThat(after("admin", "--note", "ban")).contains("invite");
        assertThat(after("admin", "--force", "ban")).containsExactly("anna", "ben");
        assertThat(after("admin", "group")).containsExactly("add", "remove");
        assertThat(after("admin", "dance")).isEmpty();
        assertThat(completion.suggest(List.of("admin", "ban"), "--"))
                .map(Suggestion::word)
                .contains("--force", "--data")
                .doesNotContain("--uses");
    }

    @Test
    void words_that_an_option_takes_are_offered() {
        assertThat(after("get", "big.iso", "--transport")).containsExactly("auto", "tcp", "udp");
        assertThat(after("get", "--from")).containsExactly("anna", "ben");
        assertThat(after("get")).containsExactly("big.iso");
    }

    @Test
    void peers_are_offered_where_somebody_is_to_be_named() {
        for (String command : List.of("message", "block", "unblock", "fingerprint", "who")) {
            assertThat(after(command)).as(command).containsExactly("anna", "ben");
        }
        assertThat(after("private")).containsExactly("start", "say", "stop", "list", "anna", "ben");
        assertThat(after("private", "say")).containsExactly("anna", "ben");
        assertThat(after("message", "anna")).isEmpty();
    }

    @Test
    void what_follows_an_older_programs_word_is_what_follows_the_word_here() {
        assertThat(after("startprivate")).containsExactly("anna", "ben");
        assertThat(after("DOWNLOAD")).containsExactly("big.iso");
        assertThat(after("whoelsesince")).isEmpty();
    }
}
