package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedNamesTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 9, 10, 35})
    void names_come_out_in_index_order_however_many_runs_they_fill(int count) throws Exception {
        List<String> names = new SplittableRandom(count)
                .ints(count, 0xff00, 0x10100)
                .mapToObj(Character::toString)
                .toList();
        List<String> taken = new ArrayList<>();

        try (SortedNames sorted = new SortedNames(10)) {
            for (String name : names) sorted.add(name);
            for (String name = sorted.next(); name != null; name = sorted.next()) taken.add(name);
        }

        assertThat(taken).containsExactlyInAnyOrderElementsOf(names).isSortedAccordingTo(TreePaths::compare);
    }
}
