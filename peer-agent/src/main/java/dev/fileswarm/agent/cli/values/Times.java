package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.platform.process.LocalZone;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/** Reads lengths of time as people write them, and shows points in time as they read them. */
public final class Times {
    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private Times() {}

    /** {@code 600}, {@code 90s}, {@code 10 min}, {@code 1.5h}, {@code 1h30m}, {@code 3d} or ISO 8601 such as {@code PT10M}. */
    public static Duration parse(String option, String text) {
        String lower = text.strip().toLowerCase(Locale.ROOT);
        Duration time = lower.startsWith("p") ? iso(lower) : sumOfParts(lower, option);
        if (time == null || time.isNegative() || time.compareTo(LONGEST) > 0) {
            throw CommandFailure.usage(
                    "invalid duration \"" + text + "\" for " + option,
                    "use seconds, or a duration such as 90s, 10m, 1.5h or 3d");
        }
        return time;
    }

    /** Null if a part is malformed or too long. */
    private static Duration sumOfParts(String text, String option) {
        String[] parts = text.split("(?<=[a-z])\\s*(?=[0-9])", -1);
        Duration sum = Duration.ZERO;
        for (String part : parts) {
            Quantity quantity = Quantity.parse(part, option).orElse(null);
            if (quantity == null || (parts.length > 1 && quantity.unit().isEmpty())) return null;
            Duration unit = unit(quantity.unit());
            if (unit == null) return null;
            BigDecimal millis = quantity.times(unit.toMillis());
            if (millis.compareTo(BigDecimal.valueOf(LONGEST.toMillis())) > 0) return null;
            sum = sum.plusMillis(millis.longValue());
        }
        return sum;
    }

    private static Duration unit(String name) {
        return switch (name) {
            case "", "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
            case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
            case "d", "day", "days" -> Duration.ofDays(1);
            case "w", "week", "weeks" -> Duration.ofDays(7);
            default -> null;
        };
    }

    /** @param instant ISO 8601; what is none, in a file that somebody has changed, stays as it is */
    public static String local(String instant) {
        try {
            return LOCAL.format(LocalZone.at(Instant.parse(instant)));
        } catch (DateTimeException e) {
            return instant;
        }
    }

    private static Duration iso(String text) {
        try {
            return Duration.parse(text);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** Such as {@code 2.3 s}, or {@code 4:05} from a minute on. */
    public static String elapsed(Duration time) {
        return time.toMinutes() > 0
                ? Sizes.time(time.toSeconds())
                : String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
