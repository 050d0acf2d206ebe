package dev.fileswarm.agent.fleet.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollerTest {
    @ParameterizedTest
    @CsvSource({
        "0, 8, 100",
        "5, 50, 100",
        "30, 8, 600",
        "0, 500, 1000",
        "1800, 8, 2000",
        "0, 3000, 6000",
        "0, 10000, 10000"
    })
    void the_interval_grows_with_the_wait_and_the_fleet(long seconds, int subscribers, long millis) {
        assertThat(Poller.intervalMillis(Duration.ofSeconds(seconds), subscribers))
                .isEqualTo(millis);
    }
}
