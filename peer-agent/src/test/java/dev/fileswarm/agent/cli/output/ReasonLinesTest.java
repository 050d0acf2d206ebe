package dev.fileswarm.agent.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReasonLinesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            the hook exited with status 1: sh: no such unit                     | the hook exited with status 1
            unhealthy on v2: the check got HTTP 503: loading                    | unhealthy on v2: the check got HTTP 503
            the check got HTTP 500; the server's output ends: ...               | the check got HTTP 500
            current is left at v1, so wait; the server exited with status 2: no | the server exited with status 2
            cannot write /srv: no space left                                    | cannot write /srv: no space left
            """)
    void the_cause_has_no_log(String firstLine, String cause) {
        assertThat(ReasonLines.cause(firstLine + "\nlast line")).isEqualTo(cause);
    }

    @Test
    void a_log_without_an_error_gives_its_end() {
        assertThat(ReasonLines.usefulLines("the hook timed out after 5 s: a\nb\nc\nd\ne"))
                .containsExactly("b", "c", "d", "e");
        assertThat(ReasonLines.usefulLines("")).isEmpty();
    }

    @Test
    void a_log_file_gets_all_lines_below_the_cause() {
        Output output = Output.of(new CommandLineRunner(Path.of("")).surroundings(), new GlobalOptions());
        String cause = "the check got HTTP 500; the server's output ends:";

        assertThat(ReasonLines.forLog(cause + " a\nb\nc\nd\ne", output).lines())
                .containsExactly(cause, "    | a", "    | b", "    | c", "    | d", "    | e");
    }

    @Test
    void the_lines_of_an_attached_program_are_aligned() {
        assertThat(ReasonLines.usefulLines("pod failed: the server exited with status 3: a\n b"))
                .containsExactly(" a", " b");
    }

    @Test
    void a_long_line_takes_two_marked_rows_of_a_terminal() {
        Output output =
                Output.of(new CommandLineRunner(Path.of("")).onTerminal(80).surroundings(), new GlobalOptions());

        assertThat(ReasonLines.excerpt("the check got HTTP 500: " + "x".repeat(900), output)
                        .lines()
                        .skip(1))
                .hasSize(2)
                .allMatch(row -> row.startsWith("| ") && row.length() < 70);
    }
}
