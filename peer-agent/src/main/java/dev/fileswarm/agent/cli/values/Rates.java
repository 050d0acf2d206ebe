package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Parses and formats bandwidth limits. */
@NullMarked
public final class Rates {
    private static final Set<String> UNLIMITED = Set.of("off", "none", "unlimited");
    private static final BigDecimal MAX_BYTES_PER_SECOND = BigDecimal.valueOf(Long.MAX_VALUE);

    /** {@code Mb} is bits, since its writer distinguishes the cases. {@code mb} is bytes, and {@code mbps} bits. */
    private static final Pattern BITS = Pattern.compile("(?i)([KMGT]i?)?(?:bits?|(?-i:(?!Bps))bps|(?-i:(?<=[KMGT])b))");

    private Rates() {}

    /**
     * Parses a rate such as {@code 1.5MB/s}, {@code 10MBps} or {@code 80Mbit/s}.
     *
     * @return bytes per second, or 0 for no limit
     * @throws CommandFailure if the text is not a usable rate
     */
    public static long parse(String text, String option) {
        if (UNLIMITED.contains(text.strip().toLowerCase(Locale.ROOT))) return 0;
        Quantity rate = Quantity.parse(text, option).orElseThrow(() -> invalid(text, option));
        long unitBits = unitBits(rate.unit()).orElseThrow(() -> invalid(text, option));
        if (rate.number().signum() == 0) return 0;
        BigDecimal exact = rate.times(unitBits).divide(BigDecimal.valueOf(Byte.SIZE));
        if (exact.compareTo(MAX_BYTES_PER_SECOND) > 0) throw invalid(text, option);
        long bytesPerSecond = exact.longValue();
        if (bytesPerSecond < Limits.LEAST_BYTES_PER_SECOND) throw tooLow(text, option, bytesPerSecond);
        return bytesPerSecond;
    }

    /** Such as {@code 10.0 MB/s}; {@code no limit} for 0. */
    public static String ofLimit(long bytesPerSecond) {
        return bytesPerSecond == 0 ? "no limit" : Count.rate((double) bytesPerSecond);
    }

    private static OptionalLong unitBits(String unit) {
        String amount = unit.replaceFirst("(?i)/(s|sec|second)$", "");
        Matcher bits = BITS.matcher(amount);
        if (bits.matches()) return Sizes.unitBytes(bits.group(1) == null ? "B" : bits.group(1) + "B");
        OptionalLong bytes = Sizes.unitBytes(amount.replaceFirst("Bps$", "B"));
        return bytes.isPresent() ? OptionalLong.of(bytes.getAsLong() * Byte.SIZE) : bytes;
    }

    private static CommandFailure invalid(String text, String option) {
        return CommandFailure.usage(
                "invalid rate \"" + text + "\" for " + option,
                "use a rate such as 500KB/s, 1.5MB/s or 80Mbit/s, or 0 for no limit");
    }

    private static CommandFailure tooLow(String text, String option, long bytesPerSecond) {
        return new CommandFailure(
                ErrorCode.USAGE,
                "rate \"" + text + "\" for " + option + " is too low",
                "transfers would time out at " + Sizes.of(bytesPerSecond) + "/s",
                "use at least " + Limits.LEAST_BYTES_PER_SECOND / 1024 + "KiB/s, or 0 for no limit");
    }
}
