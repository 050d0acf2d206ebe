package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SafeFileNameTest {
    private static final Pattern ESCAPED = Pattern.compile("\\\\u([0-9a-f]{4})");

    @ParameterizedTest
    @ValueSource(strings = {"a", "film (2) final.mkv", "...", "-rf", "naïve 名前 😀", "a..b", "tar.gz."})
    @Needs(Ability.POSIX_NAMES)
    void ordinary_names_are_used_as_they_are(String name) throws Exception {
        assertThat(SafeFileName.chosen(name)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ".",
                "..",
                "/",
                "a/b",
                "../a",
                "/etc/passwd",
                "a\0b",
                "a\nb",
                "\u001b[2J",
                "a\u0085b",
                "\ud800"
            })
    void names_that_leave_the_folder_or_garble_a_terminal_are_refused(String name, @TempDir Path folder) {
        assertThatThrownBy(() -> SafeFileName.chosen(name)).satisfies(StoreKind.is(StoreException.Kind.NAME_REFUSED));
        assertThatThrownBy(() -> SafeFileName.foreign(name))
                .satisfies(StoreKind.is(StoreException.Kind.NAME_REFUSED))
                .message()
                .doesNotContainPattern("\\p{Cntrl}");
        assertThatThrownBy(() ->
                        TestParts.open(folder, name, TestContent.standard(1).id()))
                .satisfies(StoreKind.is(StoreException.Kind.NAME_REFUSED));
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {".profile", "...", "photo\u202Egpj.exe", "a\u2066b"})
    @Needs(Ability.POSIX_NAMES)
    void names_that_hide_or_deceive_are_refused_from_others(String name) throws Exception {
        assertThat(SafeFileName.chosen(name)).isEqualTo(name);
        assertThatThrownBy(() -> SafeFileName.foreign(name))
                .satisfies(StoreKind.is(StoreException.Kind.NAME_REFUSED))
                .hasMessageContaining("choose another name");
    }

    /** By the same list as the tracker, which would refuse an offer of any other. */
    @Test
    void names_of_any_language_are_offered() throws Exception {
        for (String name : vectors("ok "))
            assertThat(SafeFileName.offered(name)).isEqualTo(name);
    }

    @Test
    void names_that_nobody_can_see_or_that_read_as_others_are_not_offered() throws Exception {
        for (String name : vectors("no ")) {
            assertThatThrownBy(() -> SafeFileName.offered(name))
                    .as("%s", name.chars().mapToObj(Integer::toHexString).toList())
                    .satisfies(StoreKind.is(StoreException.Kind.NAME_REFUSED))
                    .message()
                    .doesNotContainPattern("[\\p{Cntrl}\\u2028\u202E\u2066]");
        }
    }

    private static List<String> vectors(String kind) throws IOException {
        return Files.readAllLines(Path.of("..", "docs", "internals", "file-name-vectors.txt")).stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> ESCAPED.matcher(line.substring(kind.length()))
                        .replaceAll(code -> Matcher.quoteReplacement(
                                Character.toString((char) Integer.parseInt(code.group(1), 16)))))
                .toList();
    }

    @Test
    void the_limit_counts_bytes() throws Exception {
        assertThat(SafeFileName.foreign("ä".repeat(127) + "b")).hasSize(128);
        assertThatThrownBy(() -> SafeFileName.foreign("ä".repeat(128))).hasMessageContaining("longer than 255 bytes");
    }
}
