package dev.fileswarm.tracker.search;

import dev.fileswarm.tracker.content.FileName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** An immutable inverted index of names or paths. Its terms are sorted, so the postings of a prefix are adjacent. */
final class TermIndex {
    /** A posting has 16 bits. */
    static final int MAX_PATHS = 1 << Character.SIZE;

    private final Texts terms;
    private final PrefixFilter prefixes;
    private final int[] starts;
    private final char[] postings;

    TermIndex(List<String> paths) {
        Map<String, List<Integer>> byTerm = invert(paths);
        List<Map.Entry<String, List<Integer>>> sorted = new ArrayList<>(byTerm.entrySet());
        sorted.sort(Map.Entry.comparingByKey());
        List<String> keys = sorted.stream().map(Map.Entry::getKey).toList();
        terms = new Texts(keys);
        prefixes = new PrefixFilter(keys);
        starts = new int[sorted.size() + 1];
        postings = new char[byTerm.values().stream().mapToInt(List::size).sum()];
        int at = 0;
        for (int i = 0; i < sorted.size(); i++) {
            for (int number : sorted.get(i).getValue()) postings[at++] = (char) number;
            starts[i + 1] = at;
        }
    }

    /** False only if no term has this prefix. */
    boolean mayHave(String prefix) {
        return prefixes.mayHave(prefix);
    }

    /** Passes on the number of each path that has a term with this prefix, possibly more than once. */
    void find(String prefix, IntConsumer numbers) {
        if (!mayHave(prefix)) return;
        int end = postingsBefore(prefix + Character.MAX_VALUE);
        for (int at = postingsBefore(prefix); at < end; at++) numbers.accept(postings[at]);
    }

    long memoryBytes() {
        return terms.memoryBytes()
                + prefixes.memoryBytes()
                + (long) Integer.BYTES * starts.length
                + (long) Character.BYTES * postings.length;
    }

    private static Map<String, List<Integer>> invert(List<String> paths) {
        Map<String, List<String>> termsByName = new HashMap<>();
        Map<String, List<Integer>> byTerm = new HashMap<>();
        for (int number = 0; number < paths.size(); number++) {
            for (String name : paths.get(number).split("/", -1)) {
                for (String term : termsByName.computeIfAbsent(name, TermIndex::termsOf))
                    byTerm.computeIfAbsent(term, _ -> new ArrayList<>(1)).add(number);
            }
        }
        return byTerm;
    }

    /** Leaves out a term with which another one starts, since that one matches the same prefixes. */
    private static List<String> termsOf(String name) {
        List<String> sorted = new ArrayList<>(FileName.words(name));
        Collections.sort(sorted);
        List<String> needed = new ArrayList<>();
        for (String term : sorted.reversed()) {
            if (needed.isEmpty() || !needed.getLast().startsWith(term)) needed.add(term);
        }
        return needed;
    }

    private int postingsBefore(String term) {
        int found = Collections.binarySearch(terms, term);
        return starts[found < 0 ? -found - 1 : found];
    }
}
