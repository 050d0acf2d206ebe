package dev.fileswarm.tracker.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdRangeTest {
    @ParameterizedTest
    @CsvSource({"0, 1", "1, 1", "7, 7", "40000, 40000", "10000000000, 65536"})
    void every_id_is_in_one_range(long wanted, int count) {
        List<IdRange> ranges = IdRange.split(wanted);

        assertThat(ranges).hasSize(count).allMatch(range -> range.from().compareTo(range.end()) < 0);
        assertThat(ranges.getFirst().from()).isLessThan("0".repeat(64));
        assertThat(ranges.getLast().end()).isGreaterThan("f".repeat(64));
        for (int i = 1; i < count; i++)
            assertThat(ranges.get(i).from()).isEqualTo(ranges.get(i - 1).end());
    }
}
