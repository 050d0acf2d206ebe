package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A number followed by a unit, such as {@code 1.5 MB}, {@code 1,5MB} or {@code 1,000,000B}. The unit may be empty. */
@NullMarked
record Quantity(BigDecimal number, String unit) {
    private static final Pattern QUANTITY = Pattern.compile("\\h*([0-9.,]{1,32})\\h*([A-Za-z/]*)\\s*");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]*[.,]?[0-9]+");
    private static final Pattern GROUPED = Pattern.compile("[0-9]{1,3}([.,])[0-9]{3}(\\1[0-9]{3})+");

    /** One separator before three digits. A point counts only before a trailing zero, which a fraction would not have. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}(,[0-9]{3}|\\.[0-9]{2}0)");

    /**
     * Parses the value of an option; empty if it is malformed.
     *
     * @throws CommandFailure if a separator could mark either thousands or decimals
     */
    static Optional<Quantity> parse(String text, String option) {
        Matcher matcher = QUANTITY.matcher(text);
        if (!matcher.matches()) return Optional.empty();
        String digits = matcher.group(1);
        String unit = matcher.group(2);
        if (AMBIGUOUS.matcher(digits).matches()) throw ambiguous(digits, unit, option);
        if (GROUPED.matcher(digits).matches()) return Optional.of(new Quantity(asGrouped(digits), unit));
        return DECIMAL.matcher(digits).matches()
                ? Optional.of(new Quantity(asDecimal(digits), unit))
                : Optional.empty();
    }

    /** The number multiplied by the size of its unit. */
    BigDecimal times(long unitSize) {
        return number.multiply(BigDecimal.valueOf(unitSize));
    }

    private static BigDecimal asGrouped(String digits) {
        return new BigDecimal(digits.replaceAll("[.,]", ""));
    }

    private static BigDecimal asDecimal(String digits) {
        return new BigDecimal(digits.replace(',', '.'));
    }

    private static CommandFailure ambiguous(String digits, String unit, String option) {
        return new CommandFailure(
                ErrorCode.USAGE,
                "ambiguous number \"" + digits + unit + "\" for " + option,
                "the " + (digits.contains(",") ? "comma" : "point") + " could separate thousands or decimals",
                "write " + asGrouped(digits) + unit + " or "
                        + asDecimal(digits).stripTrailingZeros().toPlainString() + unit);
    }
}
