package dev.fileswarm.agent.content.hash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParallelMapTest {
    private final AtomicInteger mapped = new AtomicInteger();

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 256, 257, 20_000})
    void results_come_in_order_and_few_are_held(int count) throws IOException {
        List<Integer> seen = new ArrayList<>();

        ParallelMap.run(
                numbers(count),
                number -> {
                    mapped.incrementAndGet();
                    return -number;
                },
                (number, negated) -> {
                    assertThat(mapped.get() - number).isLessThan(5_000);
                    seen.add(-negated);
                });

        assertThat(seen).isEqualTo(numbers(count));
    }

    @Test
    void a_failure_keeps_its_type_and_ends_the_run() {
        IOException failure = new NoSuchFileException("gone");
        ParallelMap.Mapper<Integer, Integer> failing = number -> {
            if (number == 1_000) throw failure;
            return mapped.incrementAndGet();
        };

        assertThatThrownBy(() -> ParallelMap.run(numbers(20_000), failing, (_, _) -> {}))
                .isSameAs(failure);
        assertThat(mapped).hasValueLessThan(6_000);
    }

    @Test
    void an_interrupt_reaches_the_sink() {
        ParallelMap.Sink<Integer, Integer, InterruptedException> sink = (number, _) -> {
            if (number == 300) Thread.currentThread().interrupt();
            if (number == 10_000 && Thread.interrupted()) throw new InterruptedException();
        };

        assertThatThrownBy(() -> ParallelMap.run(numbers(20_000), number -> number, sink))
                .isInstanceOf(InterruptedException.class);
    }
}
