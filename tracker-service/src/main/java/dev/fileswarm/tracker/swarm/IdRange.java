package dev.fileswarm.tracker.swarm;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A part of all ids that begin with a content's hash, in hexadecimal digits. Hashes are spread evenly, so ranges of one width have
 * about as many contents each.
 *
 * @param from the least that is in it
 * @param end the least that is behind it
 */
record IdRange(String from, String end) {
    private static final int PREFIXES = 1 << 16;
    private static final String BEHIND_ALL = "g";

    /** All ids, in order, in so many ranges: at least one, and at most 65,536. */
    static List<IdRange> split(long wanted) {
        int count = Math.clamp(wanted, 1, PREFIXES);
        return IntStream.range(0, count)
                .mapToObj(index -> new IdRange(start(index, count), start(index + 1, count)))
                .toList();
    }

    private static String start(int index, int count) {
        return index == count ? BEHIND_ALL : "%04x".formatted((long) index * PREFIXES / count);
    }
}
