package dev.fileswarm.tracker.search;

import java.util.BitSet;
import java.util.List;

/** A Bloom filter of the beginnings of terms. It spares a rare word the binary search in most segments. Immutable. */
final class PrefixFilter {
    private static final int MAX_CHARS = 8;
    private static final int BITS_PER_TERM = 8;
    private static final int GOLDEN_RATIO = 0x9E3779B1;

    private final BitSet bits;

    PrefixFilter(List<String> terms) {
        bits = new BitSet(BITS_PER_TERM * terms.size() + 1);
        for (String term : terms) {
            int hash = 0;
            for (int at = 0; at < Math.min(term.length(), MAX_CHARS); at++) {
                hash = extend(hash, term.charAt(at));
                bits.set(bitOf(hash));
            }
        }
    }

    /** Tests every beginning of the prefix, which does the job of further hash functions. */
    boolean mayHave(String prefix) {
        int hash = 0;
        for (int at = 0; at < Math.min(prefix.length(), MAX_CHARS); at++) {
            hash = extend(hash, prefix.charAt(at));
            if (!bits.get(bitOf(hash))) return false;
        }
        return true;
    }

    long memoryBytes() {
        return bits.size() / Byte.SIZE;
    }

    private static int extend(int hash, char next) {
        return (hash + next) * GOLDEN_RATIO;
    }

    private int bitOf(int hash) {
        return (int) ((Integer.toUnsignedLong(hash) * bits.size()) >>> Integer.SIZE);
    }
}
