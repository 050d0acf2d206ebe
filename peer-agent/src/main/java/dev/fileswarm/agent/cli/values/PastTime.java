package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a point in the past as people write it. A day without a time means the end of that day. */
@NullMarked
public final class PastTime {
    private static final Pattern DAY_AND_TIME =
            Pattern.compile("(?<day>\\d{4}-\\d\\d-\\d\\d|(?:last )?[a-z]+)?[ t]*(?<time>\\d\\d?:\\d\\d(?::\\d\\d)?)?");

    /** The output of {@code date} in English. It names a zone by an abbreviation, of which only UTC's says what the offset is. */
    private static final Pattern OF_DATE = Pattern.compile(
            "\\p{Alpha}{3} (?<day>\\p{Alpha}{3} +\\d\\d?) (?<time>\\d\\d:\\d\\d:\\d\\d(?: [AP]M)?) (?<zone>\\S+) (?<year>\\d{4})");

    private static final DateTimeFormatter DAY_OF_DATE = DateTimeFormatter.ofPattern("MMM d uuuu", Locale.US);

    private PastTime() {}

    /** Takes the present time, and a function that gives the user's local time of an instant. */
    public static Instant parse(String option, String text, Instant now, Function<Instant, ZonedDateTime> zone) {
        Instant time = read(option, text, zone.apply(now), zone);
        if (time.isAfter(now.plus(Duration.ofDays(1))))
            throw CommandFailure.usage(
                    option + " " + Printable.excerpt(text) + " lies in the future", "check the date and the time");
        return time;
    }

    private static Instant read(String option, String text, ZonedDateTime now, Function<Instant, ZonedDateTime> zone) {
        String lower = text.strip().toLowerCase(Locale.ROOT).replaceFirst("\\s+ago$", "");
        Matcher parts = DAY_AND_TIME.matcher(lower);
        Matcher printed = OF_DATE.matcher(text.strip());
        try {
            if (printed.matches()) return ofDate(printed, now, zone);
            // A bare number could be a year, a version or seconds.
            if (!lower.matches("\\d*")) {
                if (parts.matches()) return at(parts.group("day"), parts.group("time"), now, zone);
                if (lower.matches("\\d{4}-.*"))
                    return OffsetDateTime.parse(text.strip().replaceFirst(" ", "T"))
                            .toInstant();
                return now.toInstant().minus(Times.parse(option, lower));
            }
        } catch (DateTimeException | CommandFailure malformed) {
            // Refused below.
        }
        throw CommandFailure.usage(
                "invalid time \"" + Printable.excerpt(text) + "\" for " + option,
                "use a date, a time or a duration, such as 2027-01-05, '2027-01-05 14:30', 14:30, tuesday, yesterday or 3h");
    }

    private static Instant ofDate(Matcher printed, ZonedDateTime now, Function<Instant, ZonedDateTime> zone) {
        LocalDate day = LocalDate.parse(
                printed.group("day").replaceFirst(" +", " ") + " " + printed.group("year"), DAY_OF_DATE);
        String time = printed.group("time");
        String clock = DateTimeFormatter.ISO_LOCAL_TIME.format(
                DateTimeFormatter.ofPattern(time.endsWith("M") ? "hh:mm:ss a" : "HH:mm:ss", Locale.US)
                        .parse(time));
        Function<Instant, ZonedDateTime> meant =
                printed.group("zone").equals("UTC") ? instant -> instant.atZone(ZoneOffset.UTC) : zone;
        return at(day.toString(), clock, meant.apply(now.toInstant()), meant);
    }

    private static Instant at(
            @Nullable String day, @Nullable String time, ZonedDateTime now, Function<Instant, ZonedDateTime> zone) {
        LocalDate date = day == null ? now.toLocalDate() : dateOf(day, now.toLocalDate());
        LocalTime clock = time == null ? LocalTime.MAX : LocalTime.parse(time.indexOf(':') == 1 ? "0" + time : time);
        // Listings show whole seconds, and a time that is copied from one means that row.
        if (time != null && time.lastIndexOf(':') > 2)
            clock = clock.plusSeconds(1).minusNanos(1);
        ZonedDateTime moment = date.atTime(clock).atZone(now.getZone());
        boolean isAhead = time != null && moment.withNano(0).isAfter(now);
        if (date.isAfter(now.toLocalDate()) || (isAhead && day != null)) return Instant.MAX;
        ZonedDateTime meant = isAhead ? moment.minusDays(1) : moment;
        // The present zone may be only an offset, and summer time may have begun or ended since.
        return meant.withZoneSameLocal(zone.apply(meant.toInstant()).getZone()).toInstant();
    }

    private static LocalDate dateOf(String day, LocalDate today) {
        if (Character.isDigit(day.charAt(0))) return LocalDate.parse(day);
        if (day.equals("today")) return today;
        if (day.equals("yesterday")) return today.minusDays(1);
        String name = day.replaceFirst("^last ", "");
        return Stream.of(DayOfWeek.values())
                .filter(weekday -> name.length() >= 3
                        && weekday.name().toLowerCase(Locale.ROOT).startsWith(name))
                .map(weekday -> today.with(TemporalAdjusters.previous(weekday)))
                .findFirst()
                .orElseThrow(() -> new DateTimeException(day));
    }
}
