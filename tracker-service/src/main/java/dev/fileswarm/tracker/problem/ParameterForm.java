package dev.fileswarm.tracker.problem;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.MethodParameter;

/**
 * How the contract has the values of a parameter written. Spring would take "0x10" and "1 0" for numbers, "yes" for true, and
 * nothing at all for no parameter.
 *
 * @param value of each one, where it is a list
 * @param expected in the words of whoever sends it
 * @param isList with commas, and it may be there several times
 */
record ParameterForm(Pattern value, String expected, boolean isList) {
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");
    private static final Pattern TRUTH = Pattern.compile("true|false");
    private static final Pattern WORD = Pattern.compile(".+", Pattern.DOTALL);

    /** Whoever reads it has more to say on it. */
    private static final Pattern ANY = Pattern.compile(".*", Pattern.DOTALL);

    static ParameterForm of(MethodParameter parameter) {
        Class<?> type = parameter.getParameterType();
        if (Collection.class.isAssignableFrom(type)) return several(parameter.nested());
        return switch (type.getSimpleName()) {
            case "int", "Integer" -> number(parameter, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case "long", "Long" -> number(parameter, Long.MIN_VALUE, Long.MAX_VALUE);
            case "boolean", "Boolean" -> new ParameterForm(TRUTH, "true or false", false);
            default -> new ParameterForm(ANY, "a valid value", false);
        };
    }

    private static ParameterForm several(MethodParameter each) {
        return each.getNestedParameterType() == Integer.class
                ? new ParameterForm(NUMBER, "comma-separated integers up to " + Integer.MAX_VALUE, true)
                : new ParameterForm(WORD, "comma-separated words", true);
    }

    private static ParameterForm number(MethodParameter parameter, long lowest, long highest) {
        Min min = parameter.getParameterAnnotation(Min.class);
        Max max = parameter.getParameterAnnotation(Max.class);
        long from = min == null ? lowest : min.value();
        long to = max == null ? highest : max.value();
        return new ParameterForm(NUMBER, "an integer from " + from + " to " + to, false);
    }

    boolean fits(String text) {
        return isList
                ? Stream.of(text.split(",", -1)).allMatch(value.asMatchPredicate())
                : value.matcher(text).matches();
    }

    ProblemException refusal(String name) {
        return Classifier.notAllowed(name, "must be " + expected);
    }
}
