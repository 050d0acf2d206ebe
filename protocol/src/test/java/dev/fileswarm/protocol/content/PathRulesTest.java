package dev.fileswarm.protocol.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PathRulesTest {

    @Test
    void the_order_of_paths_does_not_depend_on_the_length_of_their_common_start() {
        List<String> endings = List.of("", "/z", "-", "a", "\uFFFD", "\uD83D\uDE00", "\uD83D\uDE01");
        for (int length = 1; length < 200; length++) {
            String start = "x".repeat(length);
            List<String> ordered = endings.stream()
                    .map(ending -> ending.isEmpty() ? start : start + ending + "y".repeat(100))
                    .toList();

            assertThat(ordered.reversed().stream().sorted(PathRules::compare)).containsExactlyElementsOf(ordered);
        }
    }
}
