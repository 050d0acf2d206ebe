package dev.fileswarm.agent.cli.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.fileswarm.agent.cli.process.CommandFailure;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rates, sizes and durations as users type them. */
class QuantitiesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.5MB/s       | 1500000
            1,5 MB/s      | 1500000
            .5MiB/sec     | 524288
            0.125MB       | 125000
            1.024MB       | 1024000
            1,000,000     | 1000000
            10MBps        | 10000000
            100KiBps      | 102400
            2 MByte/s     | 2000000
            10mb/s        | 10000000
            10M           | 10485760
            10Mbps        | 1250000
            10mbps        | 1250000
            10Mb/s        | 1250000
            2.5Gbit/s     | 312500000
            8Mibit/s      | 1048576
            0             | 0
            0.0MB/s       | 0
            OFF           | 0
            unlimited     | 0
            """)
    void a_rate_is_read_as_bytes_per_second(String text, long bytesPerSecond) {
        assertThat(Rates.parse(text, "--up")).isEqualTo(bytesPerSecond);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "x",
                "-1",
                "1.2.3MB",
                "1.",
                "1e6",
                "99999999999999999999",
                "10MB/h",
                "10 apples",
                "1,000.000,000"
            })
    void a_malformed_rate_is_refused(String text) {
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> Rates.parse(text, "--up"))
                .withMessage("invalid rate \"%s\" for --up", text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"500", "1bit", "0.0001KB/s"})
    void a_tiny_rate_is_not_rounded_to_no_limit(String text) {
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> Rates.parse(text, "--up"))
                .withMessageEndingWith("is too low");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1,000KB  | comma | write 1000KB or 1KB
            1,024KB  | comma | write 1024KB or 1.024KB
            20.500KB | point | write 20500KB or 20.5KB
            """)
    void an_ambiguous_separator_is_named_with_both_readings(String text, String separator, String advice) {
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> Rates.parse(text, "--up"))
                .satisfies(failure -> {
                    assertThat(failure.why()).contains(separator, "thousands or decimals");
                    assertThat(failure.whatToTry().text()).isEqualTo(advice);
                });
    }

    @ParameterizedTest
    @CsvSource({"200, 200", "200B, 200", "1.5GB, 1500000000", "1.5 gib, 1610612736", "64K, 65536", "2Mi, 2097152"})
    void a_size_is_read_as_bytes(String text, long bytes) {
        assertThat(Sizes.parse(text, "--min-size")).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "1.5B", "1MB/s", "1,000KB", "99999999999TiB"})
    void an_unusable_size_is_refused(String text) {
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> Sizes.parse(text, "--min-size"))
                .withMessageContainingAll(text, "--min-size");
    }

    @ParameterizedTest
    @CsvSource({"600, PT10M", "10 min, PT10M", "1.5h, PT90M", "1h30m, PT90M", "2 Days, P2D", "1w, P7D", "pt10m, PT10M"})
    void a_duration_has_units_and_fractions(String text, Duration duration) {
        assertThat(Times.parse("--since", text)).isEqualTo(duration);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1h30", "5ms", "-1", "99999999999999999999d"})
    void an_unusable_duration_is_refused(String text) {
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> Times.parse("--since", text))
                .withMessageStartingWith("invalid duration");
    }
}
