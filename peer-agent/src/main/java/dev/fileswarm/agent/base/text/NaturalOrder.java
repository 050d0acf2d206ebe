package dev.fileswarm.agent.base.text;

import java.text.Normalizer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sorts names for people: "part2" before "part10", regardless of case and accents. {@code web/kit/order.js} has the same rule. */
public final class NaturalOrder {
    private static final Pattern ACCENTS = Pattern.compile("[\\u0300-\\u036f]");
    private static final Pattern NUMBER = Pattern.compile("0*(\\d+)");

    private NaturalOrder() {}

    /** Returns a sorted copy. Items with equal names keep their order. */
    public static <T> List<T> sorted(Collection<T> items, Function<T, String> nameOf) {
        record Keyed<T>(String key, T item) {}
        return items.stream()
                .map(item -> new Keyed<>(keyOf(nameOf.apply(item)), item))
                .sorted(Comparator.comparing(Keyed::key))
                .map(Keyed::item)
                .toList();
    }

    /** Each number is preceded by its length, so that the shorter one sorts first. */
    private static String keyOf(String name) {
        String bare = ACCENTS.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD))
                .replaceAll("");
        return NUMBER.matcher(bare.toLowerCase(Locale.ROOT))
                .replaceAll(number ->
                        Matcher.quoteReplacement("0" + (char) number.group(1).length() + number.group(1)));
    }
}
