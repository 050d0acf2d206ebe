package dev.fileswarm.agent.platform.names;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EscapedNamesTest {
    private final PathNames names = PathNames.of(Platform.WINDOWS);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "log 12:30.txt|log 12\uf03a30.txt",
                "aux.txt|\uf061ux.txt",
                "CONIN$|\uf043ONIN$",
                "a.|a\uf02e",
                "a |a\uf020",
                "..\\a|..\uf05ca",
                "GIT~1|GIT\uf07e1",
                "a\uf03a|a\uf000\uf03a",
                "\uf041 logo|\uf041 logo",
                "auxiliary.txt|auxiliary.txt",
                "draft~1.docx|draft~1.docx"
            })
    void only_what_cannot_stand_is_moved_to_the_private_use_area(String name, String spelled) {
        assertThat(names.spell(name)).isEqualTo(spelled);
        assertThat(names.treePath(Path.of("folder", spelled))).isEqualTo("folder/" + name);
    }

    @Test
    void every_name_has_a_usable_spelling_of_its_own_and_every_usable_name_is_a_spelling() {
        List<String> parts =
                List.of("", "a", "nul", ".", " ", ":", "~1", "\uf000", "\uf03a", "\uf02e", "\uf06e", "\uf02f");
        Set<String> all = new HashSet<>(Set.of(""));
        for (int length = 0; length < 4; length++)
            all = all.stream()
                    .flatMap(start -> parts.stream().map(start::concat))
                    .collect(Collectors.toSet());
        all.removeAll(Set.of("", ".", ".."));

        for (String name : all) {
            String spelled = names.spell(name);
            assertThat(names.problemWith(spelled)).as(name).isEmpty();
            assertThat(names.treePath(Path.of(spelled))).isEqualTo(name);
            if (names.problemWith(name).isEmpty() && !name.contains("~"))
                assertThat(names.spell(names.treePath(Path.of(name)))).isEqualTo(name);
        }
    }

    @Test
    void a_name_like_a_short_one_stays_if_the_user_has_given_it(@TempDir Path folder) throws IOException {
        Path own = Files.createFile(folder.resolve("own~1.txt"));

        assertThat(names.locate(folder, "own~1.txt")).isEqualTo(own);
        assertThat(names.locate(folder, "PROGRA~1/a")).isEqualTo(folder.resolve("PROGRA\uf07e1", "a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\b", "..\\a", "C:a", "a?", "nul", "COM1.txt", "a.", "a "})
    void what_windows_takes_for_something_else_is_no_name_there(String name) {
        assertThat(names.problemWith(name))
                .hasValueSatisfying(problem -> assertThat(problem).contains("Windows"));
        assertThat(PathNames.of(Platform.POSIX).problemWith(name)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"anna/model:v3, anna/model\uf03av3", "C:/a/*.txt, C:/a/\uf02a.txt", "\\\\?\\C:\\a?, \\\\?\\C:\\a\uf03f"
    })
    void a_reference_or_a_pattern_is_a_path_too(String text, String path) {
        assertThat(names.parse(text)).isEqualTo(Path.of(path));
    }

    @ParameterizedTest
    @CsvSource({"C:\\a, true", "c:/a, true", "\\\\server\\share, true", "c:v1, false", "anna/paper, false"})
    void a_drive_or_a_share_makes_a_path_absolute(String text, boolean isAbsolute) {
        assertThat(names.isAbsolute(text)).isEqualTo(isAbsolute);
    }
}
