package dev.fileswarm.agent.base.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    @ParameterizedTest
    @CsvSource({"0,1000", "1,2000", "4,16000", "5,30000", "33,30000", "34,30000", "64,30000", "2147483647,30000"})
    void delaysSpreadOverTheUpperHalfOfACeilingThatDoubles(int retries, long ceilingMillis) {
        Random random = new Random(1);

        LongSummaryStatistics millis = LongStream.generate(
                        () -> backoff.delay(retries, random).toMillis())
                .limit(1000)
                .summaryStatistics();

        assertThat(backoff.ceiling(retries)).hasMillis(ceilingMillis);
        assertThat(millis.getMin()).isBetween(ceilingMillis / 2, ceilingMillis * 51 / 100);
        assertThat(millis.getMax()).isBetween(ceilingMillis * 99 / 100, ceilingMillis);
    }

    @Test
    void refusesInvalidArguments() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(Duration.ZERO, backoff.max()));
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(backoff.max(), backoff.first()));
        assertThatIllegalArgumentException().isThrownBy(() -> backoff.delay(-1));
    }
}
