package dev.fileswarm.agent.cli.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.cli.process.CommandFailure;
import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PastTimeTest {
    /** A Wednesday. */
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2027-01-06T10:00:00+01:00[Europe/Berlin]");

    private static Instant parse(String text) {
        return PastTime.parse("--at", text, NOW.toInstant(), instant -> instant.atZone(NOW.getZone()));
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-05, 2027-01-05T22:59:59.999999999Z",
        "2026-07-01 14:30, 2026-07-01T12:30:00Z",
        "2027-01-05T14:30:07, 2027-01-05T13:30:07.999999999Z",
        "2027-01-05T14:30:07Z, 2027-01-05T14:30:07Z",
        "Tue Jan  5 14:30:00 CET 2027, 2027-01-05T13:30:00.999999999Z",
        "Wed Jul 15 02:30:07 PM CEST 2026, 2026-07-15T12:30:07.999999999Z",
        "Tue Jan  5 14:30:07 UTC 2027, 2027-01-05T14:30:07.999999999Z",
        "9:15, 2027-01-06T08:15:00Z",
        "14:30, 2027-01-05T13:30:00Z",
        "Tuesday, 2027-01-05T22:59:59.999999999Z",
        "last wed 8:00, 2026-12-30T07:00:00Z",
        "saturday 8:00, 2027-01-02T07:00:00Z",
        "yesterday, 2027-01-05T22:59:59.999999999Z",
        "3h, 2027-01-06T06:00:00Z",
        "2 days ago, 2027-01-04T09:00:00Z"
    })
    void a_time_is_read_in_the_users_zone(String text, Instant meant) {
        assertThat(parse(text)).isEqualTo(meant);
    }

    @ParameterizedTest
    @CsvSource({
        "'', invalid",
        "2027, invalid",
        "2027-02-30, invalid",
        "25:00, invalid",
        "someday, invalid",
        "5/1/27, invalid",
        "2027-01-07, future",
        "today 11:00, future"
    })
    void anything_else_is_refused(String text, String cause) {
        assertThatThrownBy(() -> parse(text)).isInstanceOf(CommandFailure.class).hasMessageContaining(cause);
    }
}
