package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent writes the completion of a program that it does not know. */
@Tag("slow")
@Tag("commands")
class CompletionTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"tracker", "store"})
    void completion_knows_the_options_that_the_other_programs_help_shows(String program) {
        Fileswarm fileswarm = Fileswarm.at(folder);
        String help = fileswarm.run(program, "--help").expect(0).out();
        String script =
                Fileswarm.inProcess(folder).run("completion", "bash").expect(0).out();

        String completed = script.lines()
                .filter(line -> line.strip().startsWith(program + ") "))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*-W \"([^\"]*)\".*", "$1");
        assertThat(Arrays.asList(completed.split(" ")))
                .containsExactlyElementsOf(new TreeSet<>(Pattern.compile("(?m)^ +(?:-\\w, )?(--[a-z-]+)")
                        .matcher(help)
                        .results()
                        .map(option -> option.group(1))
                        .toList()));
    }
}
