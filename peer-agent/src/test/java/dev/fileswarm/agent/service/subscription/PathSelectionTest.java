package dev.fileswarm.agent.service.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PathSelectionTest {
    private static List<String> taken(PathSelection selection, String... files) {
        return Stream.of(files)
                .filter(path -> selection.filter().selects(path, false))
                .toList();
    }

    @Test
    void each_click_decides_for_all_below_it_and_keeps_the_rest() {
        PathSelection selection = PathSelection.ALL
                .with("", true, false)
                .with("a [1]", true, true)
                .with("a [1]/raw", true, false);
        assertThat(taken(selection, "top", "a [1]/x", "a [1]/raw/y", "b/z")).containsExactly("a [1]/x");
        assertThat(taken(selection.with("a [1]", true, true), "top", "a [1]/raw/y"))
                .containsExactly("a [1]/raw/y");
        assertThat(selection.with("", true, true)).isEqualTo(PathSelection.ALL);
        assertThat(PathSelection.ALL.with("b", true, false).with("b", true, true))
                .isEqualTo(PathSelection.ALL);
    }

    @Test
    void a_click_keeps_the_meaning_of_typed_patterns() {
        PathSelection typed = new PathSelection(List.of("papers"), List.of("raw", "*.iso"));

        assertThat(taken(typed.with("data", true, true), "data/a", "data/b.iso", "papers/c", "x"))
                .containsExactly("data/a", "papers/c");
        assertThat(taken(typed.with("papers/raw", true, true), "papers/raw/a", "papers/old/raw/b"))
                .containsExactly("papers/raw/a");
    }

    @Test
    void patterns_follow_a_move() {
        PathSelection typed = new PathSelection(List.of("my papers/2027", "notes"), List.of("raw/"));

        PathSelection moved = typed.following("my papers", "docs")
                .following("notes/raw", "notes/old")
                .following("other", "else");

        assertThat(taken(moved, "docs/2027/a", "docs/2026/b", "notes/old/c", "notes/d", "else/e"))
                .containsExactly("docs/2027/a", "notes/d");
    }
}
