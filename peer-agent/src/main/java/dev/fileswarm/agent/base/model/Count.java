package dev.fileswarm.agent.base.model;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Numbers as people read them: {@code 1 link}, {@code 2 links}, {@code 112.0 MB/s}. */
public final class Count {
    private static final String[] SIZE_UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};

    private Count() {}

    /** @param one what one of them is called; several have an s more */
    public static String of(long count, String one) {
        return count + " " + named(count, one);
    }

    /** Without the number, where that stands elsewhere. */
    public static String named(long count, String one) {
        return count == 1 ? one : one + "s";
    }

    /** Names at most {@code limit} of {@code total} items, such as {@code a, b, c and 2 more}. */
    public static String listed(Stream<String> names, long total, int limit) {
        List<String> first = names.limit(limit).toList();
        return String.join(", ", first) + (total > first.size() ? " and " + (total - first.size()) + " more" : "");
    }

    /** Such as {@code 1.5 GiB}. */
    public static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < SIZE_UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        long tenths = Math.round(value * 10);
        return unit == 0 ? bytes + " B" : tenths / 10 + "." + tenths % 10 + " " + SIZE_UNITS[unit];
    }

    /** Decimal, as the speeds of networks are given. */
    public static String rate(double bytesPerSecond) {
        if (bytesPerSecond >= 1e6) return String.format(Locale.ROOT, "%.1f MB/s", bytesPerSecond / 1e6);
        return String.format(Locale.ROOT, "%.0f kB/s", bytesPerSecond / 1e3);
    }
}
