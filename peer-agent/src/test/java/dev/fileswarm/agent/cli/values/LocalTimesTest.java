package dev.fileswarm.agent.cli.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.process.LocalZone;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are printed and read as {@code date} prints them. Each case needs a process, since the zone is in its environment. */
@Tag("slow")
@Tag("commands")
@Needs(Ability.POSIX_PROGRAMS)
class LocalTimesTest {
    private static final String WINTER = "2026-01-15T12:00:00Z";
    private static final String SUMMER = "2026-07-15T12:00:00Z";

    /** Prints two instants as local times, and then the instants that its arguments mean. */
    static final class Converter {
        private Converter() {}

        public static void main(String[] times) {
            System.out.println(Times.local(WINTER) + "," + Times.local(SUMMER));
            for (String time : times)
                System.out.println(PastTime.parse("--at", time, Instant.now(), LocalZone::at)
                        .truncatedTo(ChronoUnit.SECONDS));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GMT+5 | 07:00 | 07:00",
                "IST-5:30 | 17:30 | 17:30",
                "CET-1CEST,M3.5.0,M10.5.0/3 | 13:00 | 14:00",
                "Europe/Berlin | 13:00 | 14:00"
            })
    void a_zone_means_what_it_means_to_the_system(String zone, String inWinter, String inSummer) throws Exception {
        String winter = "2026-01-15 " + inWinter + ":00";
        String summer = "2026-07-15 " + inSummer + ":00";
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Converter.class.getName(),
                winter,
                summer);
        java.environment().put("TZ", zone);
        java.environment().remove("JAVA_TOOL_OPTIONS");

        try (BufferedReader output = java.redirectErrorStream(true).start().inputReader()) {
            assertThat(output.readAllLines()).containsExactly(winter + "," + summer, WINTER, SUMMER);
        }
    }
}
