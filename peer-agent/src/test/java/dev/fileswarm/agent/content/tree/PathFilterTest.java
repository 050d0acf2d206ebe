package dev.fileswarm.agent.content.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.time.Carriers;
import dev.fileswarm.agent.base.time.Pacer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PathFilterTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "*.txt, a/b.txt, true",
        "*.txt, a/b.txt2, false",
        "*, .hidden, true",
        "docs, a/docs/b, true",
        "/docs, a/docs/b, false",
        "./docs, docs/b, true",
        "./docs, a/docs/b, false",
        "docs/, docs, false",
        "docs/, docs/b, true",
        "a/*.c, a/b.c, true",
        "a/*.c, a/b/c.c, false",
        "a/*.c, x/a/b.c, false",
        "**/b, b, true",
        "a/**/b, a/b, true",
        "a/**/b/c, a/b/x/b/c, true",
        "a/**, a, false",
        "a/**, a/b/c, true",
        "a**b, a/b, false",
        "?, 😀, true",
        "[a-c]x, bx, true",
        "[!a-c]x, bx, false",
        "[]-]x, -x, true",
        "[[:digit:]_]x, 7x, true",
        "\\*, *, true",
        "\\*, a, false",
        "\\!a, !a, true",
        "A, a, false"
    })
    void a_pattern_has_gitignore_syntax(String pattern, String file, boolean isSelected) {
        assertThat(PathFilter.of(List.of(pattern), List.of()).selects(file, false))
                .isEqualTo(isSelected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "!", ".", "a[b", "a\\", "[[:vowel:]]"})
    void a_malformed_pattern_is_refused(String pattern) {
        assertThatThrownBy(() -> PathFilter.of(List.of(), List.of(pattern)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("invalid pattern \"" + pattern + "\": ");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void many_stars_do_not_take_exponential_time() {
        PathFilter filter = PathFilter.of(List.of("*a".repeat(40) + "b", "**/a/".repeat(40) + "b/*"), List.of());

        assertThat(filter.selects("a/".repeat(100) + "a".repeat(200), false)).isFalse();
    }

    @Test
    void a_long_bracket_expression_does_not_overflow_the_stack() {
        assertThat(PathFilter.of(List.of("[" + "a".repeat(200_000) + "b]"), List.of())
                        .selects("b", false))
                .isTrue();
    }

    @Test
    void matching_lets_other_threads_run() throws Exception {
        PathFilter filter = PathFilter.of(List.of("*.tmp"), List.of());
        Carriers.assertSharedBy(() -> filter.selects("a/b/c", false));
    }

    @Test
    void a_pass_over_an_index_lets_other_threads_run() throws Exception {
        TestTree tree = new TestTree();
        for (int number = 10_000; number < 13_000; number++) tree.folder("f" + number);
        try (TreeIndex index = tree.open(folder)) {
            Carriers.assertSharedBy(
                    () -> index.descendants("").filter(_ -> isFoundSlowly()).findAny());
        }
    }

    /** Makes a pass last several slices on any processor. */
    private static boolean isFoundSlowly() {
        for (long start = System.nanoTime(); System.nanoTime() - start < 5_000; ) Thread.onSpinWait();
        return false;
    }

    @Test
    void many_chosen_files_cost_no_more_than_one() {
        assertThat(stepsToMatchAmong(5_000)).isEqualTo(stepsToMatchAmong(1));
    }

    private static long stepsToMatchAmong(int chosenCount) {
        Pacer pacer = new Pacer();
        GlobList list = new GlobList(
                IntStream.range(0, chosenCount)
                        .mapToObj(number -> "/run\\ " + number + "/log")
                        .toList(),
                pacer);
        long before = pacer.steps();
        assertThat(list.covers(List.of("run 0", "log"), false)).isTrue();
        assertThat(list.covers(List.of("other", "log"), false)).isFalse();
        return pacer.steps() - before;
    }

    @Test
    void the_last_pattern_decides_whether_or_not_it_has_wildcards() {
        GlobList list =
                GlobList.of(List.of("a", "!/d/a", "*b", "!b", "!c", "c*", "/d/e/", "caf\u00e9", "!cafe\u0301", "x\\*"));

        assertThat(List.of("a", "d/a", "b", "c", "d/e", "caf\u00e9", "cafe\u0301", "x*", "xy"))
                .map(path -> list.match(List.of(path.split("/", -1)), false).name())
                .containsExactly(
                        "MATCHED", "NEGATED", "NEGATED", "MATCHED", "NONE", "MATCHED", "NEGATED", "MATCHED", "NONE");
    }

    @Test
    void an_ignore_file_has_comments_escapes_and_negations() {
        GlobList list = GlobList.ofIgnoreFile("\ufeff*.log  \r\n# comment\n\n!keep.log\n\\#a\nb\\ \n");

        assertThat(List.of("x.log", "keep.log", "# comment", "#a", "b ", "b"))
                .map(name -> list.match(List.of(name), false).name())
                .containsExactly("MATCHED", "NEGATED", "NONE", "MATCHED", "MATCHED", "NONE");
    }

    @Test
    void the_selection_has_the_folders_above_selected_entries_and_no_others() throws Exception {
        TestTree tree = new TestTree()
                .folder("a")
                .folder("a/b")
                .file("a/b/x.bin", "1")
                .folder("a/c")
                .file("a/c/y.json", "22")
                .file("a/c/z.json", "333")
                .folder("docs")
                .folder("docs/empty")
                .file("docs/old.json", "4444")
                .folder("z");
        PathFilter filter = PathFilter.of(List.of("*.json", "docs"), List.of("old.*"));
        try (TreeIndex index = tree.open(folder)) {
            assertThat(filter.entriesOf(index))
                    .map(TreeEntry::path)
                    .containsExactly("a", "a/c", "a/c/y.json", "a/c/z.json", "docs", "docs/empty");
            assertThat(filter.bytesOf(index)).isEqualTo(5);
        }
    }

    @Test
    void only_the_chunks_of_selected_files_are_needed() throws Exception {
        TestTree tree = new TestTree()
                .file("a", new byte[1 << 20])
                .file("b", new byte[(1 << 20) + 1])
                .file("c", "c");
        try (TreeIndex index = tree.open(folder)) {
            assertThat(PathFilter.of(List.of("a"), List.of()).chunksOf(index).indexes())
                    .containsExactly(0, 1, 2, 3);
            assertThat(PathFilter.of(List.of(), List.of("a")).chunksOf(index).indexes())
                    .containsExactly(4, 5, 6, 7, 8);
            assertThat(PathFilter.of(List.of("c"), List.of()).chunksOf(index).indexes())
                    .containsExactly(8);
        }
    }
}
