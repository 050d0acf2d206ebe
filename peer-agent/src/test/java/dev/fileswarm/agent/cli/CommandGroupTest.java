package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.values.Synopsis;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How the actions of admin, rollout and service are parsed and described. */
class CommandGroupTest {
    private CommandLineRunner fileswarm;

    @BeforeEach
    void setUp(@TempDir Path folder) {
        fileswarm = new CommandLineRunner(folder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            admin --force ban web                | admin ban      | true web
            admin --note ban --uses=2 invite     | admin invite   | ban 2
            admin --data log --as ban members    | admin members  | log ban
            admin log --action ban remove        | admin log      | ban remove
            admin -qy --keep 1 prune a/b         | admin prune    | true true 1 a/b
            admin BAN help                       | admin ban      | help
            admin -- unban --force               | admin unban    | --force
            rollout --wait --tag list start list | rollout start  | true list list
            rollout status m --together=false    | rollout status | m
            service                              | service status | ''
            service --home install               | service status | install
            """)
    void the_action_gets_the_arguments_on_both_sides_of_it(String line, String action, String values) {
        String[] words = line.split(" ");

        ParseResult parsed = parser(words).parseArgs(words).subcommand().subcommand();

        assertThat(Synopsis.name(parsed.commandSpec())).isEqualTo(action);
        assertThat(parsed.matchedArgs().stream()
                        .map(argument -> argument.<Object>getValue().toString())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(values);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            admin --all               | missing argument ACTION        | admin
            service start             | choices are install, uninstall | service
            admin --uses 2 ban web    | unknown option --uses          | admin ban
            admin --uses 2 members    | it belongs to admin invite     | admin members
            admin                     | choices are invite,            | admin
            admin unban web db        | unexpected argument "db"       | admin unban
            admin group add gpu       | missing argument NAME          | admin group
            admin prune a/b           | missing option --keep N        | admin prune
            help admin dance          | admin has no action "dance"    | admin
            help rollouts get         | rollouts has no action "get"   | rollouts
            """)
    void a_mistake_leads_to_the_nearest_help(String line, String problem, String page) {
        var ran = fileswarm.run(line.split(" "));

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains(problem).endsWith("fileswarm help " + page + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"admin ban --help", "help admin ban", "admin -h ban"})
    void an_action_shows_only_its_own_options_and_examples(String line) {
        assertThat(fileswarm.run(line.split(" ")).out())
                .containsSubsequence(
                        "Usage: fileswarm admin ban [options] NAME",
                        "--force",
                        "--token-file FILE",
                        "admin ban laptop-7")
                .doesNotContain("--uses", "unban");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service --help", "help service", "rollout -qh"})
    void a_group_lists_its_actions(String line) {
        assertThat(fileswarm.run(line.split(" ")).out()).containsSubsequence("\nActions", "\n  status  ");
    }

    @Test
    void an_action_is_not_taken_for_the_launcher_word_of_its_name() {
        assertThat(fileswarm.run("help", "service", "install").out()).contains("Global options: ");
    }

    @Test
    void json_help_nests_the_actions_in_their_group() {
        JsonNode ban = firstLine("help", "admin", "ban", "--json");

        assertThat(ban.path("name").asString()).isEqualTo("admin ban");
        assertThat(firstLine("help", "--json").path("actions").values())
                .contains(ban.asObject().without("type"));
    }

    @Test
    void the_overview_builds_no_actions() {
        assertThat(parser("help").getSubcommands().values())
                .allMatch(command -> command.getSubcommands().isEmpty());
    }

    private JsonNode firstLine(String... words) {
        return JsonMapper.shared()
                .readTree(fileswarm.run(words).out().lines().findFirst().orElseThrow());
    }

    private CommandLine parser(String... words) {
        return Main.commandLine(fileswarm.surroundings(), List.of(words));
    }
}
