package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.process.CommandFailure;
import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes and times as people write and read them. */
public final class Sizes {
    private static final Pattern UNIT = Pattern.compile("(?:([KMGT])(I)?)?(B|BYTES?)?");

    private Sizes() {}

    /**
     * Parses {@code 200B}, {@code 64KiB}, {@code 1M}: K, M, G and T count by 1024, KB, MB, GB and TB by 1000.
     *
     * @throws CommandFailure if it is none
     */
    public static long parse(String text, String option) {
        Quantity size = Quantity.parse(text, option).orElseThrow(() -> invalid(text, option));
        long unitBytes = unitBytes(size.unit()).orElseThrow(() -> invalid(text, option));
        if (unitBytes == 1 && size.number().stripTrailingZeros().scale() > 0) throw invalid(text, option);
        try {
            return size.times(unitBytes).toBigInteger().longValueExact();
        } catch (ArithmeticException e) {
            throw CommandFailure.usage("size \"" + text + "\" for " + option + " is too large", "use a smaller size");
        }
    }

    /** The number of bytes in a unit, in any letter case; empty for an unknown unit. */
    static OptionalLong unitBytes(String unit) {
        Matcher matcher = UNIT.matcher(unit.toUpperCase(Locale.ROOT));
        if (!matcher.matches()) return OptionalLong.empty();
        if (matcher.group(1) == null) return OptionalLong.of(1);
        boolean isDecimal = matcher.group(2) == null && matcher.group(3) != null;
        return OptionalLong.of(Math.powExact(isDecimal ? 1000L : 1024L, "KMGT".indexOf(matcher.group(1)) + 1));
    }

    private static CommandFailure invalid(String text, String option) {
        return CommandFailure.usage(
                "invalid size \"" + text + "\" for " + option, "use a size such as 200B, 256KiB or 1.5GB");
    }

    /** Such as {@code 1.5 GiB}. */
    public static String of(long bytes) {
        return Count.size(bytes);
    }

    /** Such as {@code 1:02:03} or {@code 0:07}. */
    public static String time(long seconds) {
        Duration time = Duration.ofSeconds(seconds);
        return time.toHours() > 0
                ? String.format(Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart())
                : String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
    }
}
