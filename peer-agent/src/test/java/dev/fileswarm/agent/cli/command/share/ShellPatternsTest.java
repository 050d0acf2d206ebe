package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellPatternsTest {
    private static final List<String> FILES =
            List.of("private/x.txt", "lib/private/y.txt", "take[1]/z", "both.md", "a/both.md");

    @TempDir
    Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        for (String file : FILES) {
            Files.createDirectories(folder.resolve("a", file).getParent());
            Files.writeString(folder.resolve("a", file), file);
        }
        Files.createSymbolicLink(folder.resolve("link"), Path.of("a"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            a/private,        private/x.txt
            ./a/private/,     private/x.txt
            $PWD/a/private,   private/x.txt
            link/private,     private/x.txt
            a/lib/../private, private/x.txt
            a/private/*.txt,  private/x.txt
            a/take[1],        take[1]/z
            lib/private,      lib/private/y.txt
            a/both.md,        a/both.md
            a/*.md,           a/both.md
            b/private,        nothing
            """)
    void a_path_into_the_folder_is_left_out_unless_the_pattern_matches_as_it_stands(String pattern, String leftOut) {
        if (pattern.startsWith("link/")) Needs.Condition.assume(Ability.SYMBOLIC_LINKS);
        String listed =
                run("push", "a", "--dry-run", "--json", "--exclude", pattern.replace("$PWD", folder.toString()));

        assertThat(FILES).allMatch(file -> listed.contains("\"path\":\"" + file + '"') != file.equals(leftOut));
    }

    @Test
    void id_reads_paths_and_their_negations_as_push_does() {
        assertThat(run("id", "a", "--exclude", "*.txt", "--exclude", "!a/private/x.txt"))
                .isEqualTo(run("id", "a", "--exclude", "y.txt"));
    }

    @ParameterizedTest
    @CsvSource({"a/privat, private", "privtae/, private", "Private, private", "lib/pirvate/y.txt, lib/private/y.txt"})
    void a_misspelt_pattern_stops_the_push(String pattern, String meant) {
        CommandLineRunner.Ran ran = new CommandLineRunner(folder).run("push", "a", "--dry-run", "--exclude", pattern);

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("matches nothing", "write --exclude /" + meant, "--allow name");
        run("push", "a", "--dry-run", "--exclude", pattern, "--allow", "name");
        run("push", "a", "--dry-run", "--exclude", pattern, "--exclude", "private/");
    }

    @Test
    void a_pattern_for_something_that_is_absent_or_lies_deeper_is_no_misspelling() throws IOException {
        for (String file : List.of("run-01", "model.pth", ".venv2", "lib/privates", "BUILD"))
            Files.writeString(folder.resolve("a").resolve(file), file);

        for (String pattern : List.of("run-02", "model.pt", "venv2", "lit", "privates", "build/", "a/cache"))
            assertThat(run("push", "a", "--dry-run", "--json", "--exclude", pattern))
                    .contains("private/x.txt");
    }

    @Test
    void an_absent_path_is_warned_of() {
        assertThat(new CommandLineRunner(folder)
                        .run("push", "a", "--dry-run", "--exclude", "a/cache", "--exclude", "a/lib")
                        .err())
                .contains("a/cache")
                .containsOnlyOnce("matches nothing");
    }

    private String run(String... arguments) {
        CommandLineRunner.Ran ran = new CommandLineRunner(folder).run(arguments);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran.out();
    }
}
