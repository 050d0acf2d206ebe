package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the two kinds of ignore files work together, and which ones are refused. {@link GitVerdictTest} has the patterns. */
class IgnoreRulesTest {
    private static final String OWN = ScanOptions.IGNORE_FILE;
    private static final String GITS = ScanOptions.GITIGNORE;

    @TempDir
    Path root;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    private IgnoreRules rules() {
        return new IgnoreRules(root, ScanOptions.DEFAULT.withoutEditorFiles());
    }

    private boolean isLeftOut(String path) throws IOException {
        return rules().reasonIfNew(path, /* isFolder= */ false).isPresent();
    }

    @Test
    void a_gitignore_applies_after_a_yes_and_asks_until_there_is_an_answer() throws IOException {
        write("app/" + GITS, ".env\n");
        assertThat(isLeftOut("app/.env")).isFalse();
        assertThat(rules().awaitsAnswer("app/.env", false)).isTrue();

        GitignoreAnswer.record(root, true);
        assertThat(isLeftOut("app/.env")).isTrue();

        GitignoreAnswer.record(root, false);
        assertThat(isLeftOut("app/.env")).isFalse();
        assertThat(rules().awaitsAnswer("app/.env", false)).isFalse();
        assertThat(root.resolve(OWN)).hasContent("#gitignore: no");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void the_answer_keeps_the_other_lines(String ending) throws IOException {
        Files.writeString(root.resolve(OWN), "\ufeffa" + ending + "b", StandardCharsets.UTF_16LE);
        write(GITS, "c");

        GitignoreAnswer.record(root, true);

        for (String name : List.of("a", "b", "c"))
            assertThat(isLeftOut(name)).as(name).isTrue();
    }

    @Test
    void a_gitignore_takes_nothing_that_another_rule_leaves_out_and_hides_no_answer() throws IOException {
        write(OWN, "#gitignore: yes\n*.key\n!wanted\n");
        write(GITS, "*\n!app/\n");
        write("app/" + GITS, "!*\n");

        assertThat(isLeftOut("app/a.key")).isTrue();
        assertThat(isLeftOut("app/.a.swp")).isTrue();
        assertThat(isLeftOut("wanted")).isFalse();
        assertThat(isLeftOut(OWN)).isFalse();
    }

    @Test
    void a_gitignore_may_have_a_comment_in_another_encoding() throws IOException {
        write(OWN, "#gitignore: yes\n");
        Files.writeString(root.resolve(GITS), "# Gehälter\ndata\n", StandardCharsets.ISO_8859_1);

        assertThat(isLeftOut("data")).isTrue();
    }

    private void assertRefused(String name, String cause) {
        assertThatThrownBy(() -> rules().awaitsAnswer("data", false))
                .isInstanceOf(ScanException.class)
                .hasMessageContainingAll("cannot use", name, cause);
    }

    @Test
    void a_file_that_would_be_misread_is_refused_with_the_cause() throws IOException {
        Files.writeString(root.resolve(GITS), "data\n", StandardCharsets.UTF_16LE);
        assertRefused(GITS, "save the file as UTF-8");

        write(OWN, "logs\rdata\n");
        assertRefused(OWN, "one kind of line ending");
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void a_link_that_leads_nowhere_is_not_taken_for_an_empty_file() throws IOException {
        Files.createSymbolicLink(root.resolve(OWN), Path.of("gone"));

        assertRefused(OWN, "neither a file nor a link to one");
    }

    @Test
    void an_answer_that_a_full_disk_cannot_take_loses_no_line() throws Exception {
        String lines = "secret\n".repeat(585); // one byte short of a block
        try (SmallDisk _ = SmallDisk.mount(root, 64)) {
            write(OWN, lines);
            SmallDisk.fill(root.resolve("ballast"));

            assertThatIOException().isThrownBy(() -> GitignoreAnswer.record(root, true));

            assertThat(root.resolve(OWN)).hasContent(lines);
        }
    }
}
