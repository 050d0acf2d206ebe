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
    private final Texts terms;
    private final int[] starts;
    private final int[] postings;

    TermIndex(List<String> paths) {
        Map<String, List<String>> termsByName = new HashMap<>();
        Map<String, List<Integer>> byTerm = new HashMap<>();
        for (int number = 0; number < paths.size(); number++) {
            for (String name : paths.get(number).split("/", -1)) {
                for (String term : termsByName.computeIfAbsent(name, FileName::words))
                    byTerm.computeIfAbsent(term, _ -> new ArrayList<>()).add(number);
            }
        }
        List<Map.Entry<String, List<Integer>>> sorted =
                byTerm.entrySet().stream().sorted(Map.Entry.comparingByKey()).toList();
        terms = new Texts(sorted.stream().map(Map.Entry::getKey).toList());
        postings = sorted.stream()
                .flatMap(term -> term.getValue().stream())
                .mapToInt(Integer::intValue)
                .toArray();
        starts = new int[sorted.size() + 1];
        for (int i = 0; i < sorted.size(); i++)
            starts[i + 1] = starts[i] + sorted.get(i).getValue().size();
    }

    /** Passes on the number of each path that has a term with this prefix, possibly more than once. */
    void find(String prefix, IntConsumer numbers) {
        int end = postingsBefore(prefix + Character.MAX_VALUE);
        for (int at = postingsBefore(prefix); at < end; at++) numbers.accept(postings[at]);
    }

    long memoryBytes() {
        return terms.memoryBytes() + (long) Integer.BYTES * (starts.length + postings.length);
    }

    private int postingsBefore(String term) {
        int found = Collections.binarySearch(terms, term);
        return starts[found < 0 ? -found - 1 : found];
    }
}
