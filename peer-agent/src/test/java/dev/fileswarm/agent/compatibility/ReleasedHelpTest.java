package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every command line that a release's {@code help --json} described is still valid. */
class ReleasedHelpTest {
    /** Stands for the last line of the help, which has no name and lists the options of all commands. */
    private static final String GLOBAL = "(global)";

    @ParameterizedTest
    @EnumSource
    void the_help_has_no_breaking_change(Release release, @TempDir Path folder) throws IOException {
        String current = new CommandLineRunner(folder).run("help", "--json").out();

        assertThat(breakingChanges(help(release), current))
                .as("changes that break scripts; see \"Compatibility\" in CONTRIBUTING.md")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        "name":"doctor"          ; "name":"check"            ; doctor: removed
        ["-b","--background"]    ; ["--background"]          ; get -b: removed
        ["--home"]               ; ["--folder"]              ; (global) --home: removed
        ["--force"],"value":null ; ["--force"],"value":"WHY" ; get --force: changed whether it takes a value
        auto|tcp|udp             ; auto|tcp                  ; get --transport: lost the choice udp
        bash|zsh                 ; bash                      ; completion argument 1: lost the choice zsh
        "required":false         ; "required":true           ; who argument 1: now required
        "several":true           ; "several":false           ; offer argument 1: no longer repeatable
        "arguments":[]           ; "arguments":[{"required":true}] ; status argument 1: now required
        "arguments":[{           ; "arguments":[],"other":[{ ; block argument 1: removed
        """)
    void a_breaking_change_is_found(String text, String replacement, String finding) throws IOException {
        String released = help(Release.FIRST);

        assertThat(breakingChanges(released, released.replace(text, replacement)))
                .contains(finding);
    }

    private static String help(Release release) throws IOException {
        return Files.readString(release.fixture("help.jsonl"));
    }

    private static List<String> breakingChanges(String released, String current) {
        Map<String, JsonNode> commands = byName(current);
        List<String> findings = new ArrayList<>();
        byName(released).forEach((name, was) -> {
            JsonNode is = commands.get(name);
            if (is == null) {
                findings.add(name + ": removed");
                return;
            }
            compareArguments(name, was.path("arguments"), is.path("arguments"), findings);
            for (JsonNode option : was.path("options")) compareOption(name, option, is, commands.get(GLOBAL), findings);
        });
        return findings;
    }

    private static Map<String, JsonNode> byName(String help) {
        return help.lines()
                .map(JsonMapper.shared()::readTree)
                .collect(Collectors.toMap(line -> line.path("name").asString(GLOBAL), line -> line));
    }

    private static void compareArguments(String command, JsonNode released, JsonNode current, List<String> findings) {
        for (int i = 0; i < Math.max(released.size(), current.size()); i++) {
            String where = command + " argument " + (i + 1);
            JsonNode was = released.path(i);
            JsonNode is = current.path(i);
            if (is.isMissingNode()) {
                findings.add(where + ": removed");
                continue;
            }
            if (flag(is, "required") && !flag(was, "required")) findings.add(where + ": now required");
            if (flag(was, "several") && !flag(is, "several")) findings.add(where + ": no longer repeatable");
            compareChoices(where, was, is, findings);
        }
    }

    /** An option of one command may become an option of all commands. */
    private static void compareOption(
            String commandName, JsonNode was, JsonNode command, JsonNode global, List<String> findings) {
        for (JsonNode name : was.path("names")) {
            String where = commandName + " " + name.asString();
            Optional<JsonNode> is = option(command, name).or(() -> option(global, name));
            if (is.isEmpty()) {
                findings.add(where + ": removed");
            } else if (was.hasNonNull("value") != is.get().hasNonNull("value")) {
                findings.add(where + ": changed whether it takes a value");
            } else {
                compareChoices(where, was, is.get(), findings);
            }
        }
    }

    private static Optional<JsonNode> option(JsonNode command, JsonNode name) {
        return command.path("options")
                .valueStream()
                .filter(option -> option.path("names").valueStream().anyMatch(name::equals))
                .findFirst();
    }

    /** In a label, lower-case words are literal choices. Upper-case placeholders only describe, and may change. */
    private static void compareChoices(String where, JsonNode was, JsonNode is, List<String> findings) {
        for (String word : labelWords(was)) {
            if (word.matches("[a-z]+") && !labelWords(is).contains(word)) {
                findings.add(where + ": lost the choice " + word);
            }
        }
    }

    private static List<String> labelWords(JsonNode argument) {
        return List.of(argument.path("value").asString("").split("\\|", -1));
    }

    private static boolean flag(JsonNode argument, String name) {
        return argument.path(name).asBoolean(false);
    }
}
