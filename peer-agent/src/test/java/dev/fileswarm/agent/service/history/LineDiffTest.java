package dev.fileswarm.agent.service.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.service.history.LineDiff.Edit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineDiffTest {
    private final Random random = new Random(1);

    @Test
    void few_edits_are_minimal() throws InterruptedException {
        for (int round = 0; round < 2_000; round++) {
            List<String> former = lines(random.nextInt(30), 1 + round % 8);
            List<String> next = lines(random.nextInt(30), 1 + round % 8);

            assertThat(changedLines(former, next))
                    .isEqualTo(former.size() + next.size() - 2 * commonLength(former, next));
        }
    }

    @ParameterizedTest
    @CsvSource({"60000, 60000, 10", "60000, 60000, 60000", "300000, 300000, 2", "50, 100000, 10", "100000, 50, 10"})
    void unrelated_lists_stay_within_the_budget(int formerCount, int nextCount, int kinds) throws InterruptedException {
        assertThat(changedLines(lines(formerCount, kinds), lines(nextCount, kinds)))
                .isLessThan(formerCount + nextCount);
    }

    /** Many paths of the search then follow the same long runs. */
    @Test
    void repeating_lines_stay_within_the_budget() throws InterruptedException {
        List<String> former = new ArrayList<>(Collections.nCopies(200_000, "0"));
        List<String> next = new ArrayList<>(former);
        for (int edit = 0; edit < 1_500; edit++) {
            former.set(random.nextInt(former.size()), "1");
            next.set(random.nextInt(next.size()), "1");
        }

        assertThat(changedLines(former, next)).isLessThan(6_000);
    }

    @Test
    void a_moved_block_beyond_the_exact_search_is_still_found() throws InterruptedException {
        List<String> former = IntStream.range(0, 50_000)
                .mapToObj(line -> line % 5 == 4 ? "" : "line " + line)
                .toList();
        List<String> next = new ArrayList<>(former);
        Collections.rotate(next, 5_000);

        assertThat(changedLines(former, next)).isEqualTo(10_000);
    }

    private List<String> lines(int count, int kinds) {
        return random.ints(count, 0, kinds).mapToObj(Integer::toString).collect(Collectors.toList());
    }

    /** Also checks that the edits are correct, and what they have cost. */
    private static int changedLines(List<String> former, List<String> next) throws InterruptedException {
        Pacer pacer = new Pacer();
        List<String> patched = new ArrayList<>();
        int copied = 0;
        int changed = 0;
        for (Edit edit : LineDiff.between(former, next, pacer)) {
            patched.addAll(former.subList(copied, edit.start()));
            assertThat(edit.nextStart()).isEqualTo(patched.size());
            patched.addAll(next.subList(edit.nextStart(), edit.nextEnd()));
            copied = edit.end();
            changed += edit.end() - edit.start() + edit.nextEnd() - edit.nextStart();
        }
        patched.addAll(former.subList(copied, former.size()));
        assertThat(patched.equals(next)).as("the edits give the next lines").isTrue();
        assertThat(pacer.steps()).isLessThan(5L * LineDiff.BUDGET_STEPS / 2 + 16L * (former.size() + next.size()));
        return changed;
    }

    private static int commonLength(List<String> left, List<String> right) {
        int[][] lengths = new int[left.size() + 1][right.size() + 1];
        for (int x = 0; x < left.size(); x++) {
            for (int y = 0; y < right.size(); y++)
                lengths[x + 1][y + 1] = left.get(x).equals(right.get(y))
                        ? lengths[x][y] + 1
                        : Math.max(lengths[x][y + 1], lengths[x + 1][y]);
        }
        return lengths[left.size()][right.size()];
    }
}
