package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.content.PathRules;
import dev.fileswarm.protocol.listing.ListedFile;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Some thousand consecutive files of a listing, with their terms. Neighbors in one folder form a run, and share its path. Immutable. */
final class Segment {
    /** The size of a file that a change has removed. */
    static final long ABSENT = -1;

    private final Texts names;
    private final long[] sizes;
    private final Texts runFolders;
    /** The first file of each run, and then the number of files. */
    private final int[] runStarts;

    private final TermIndex nameTerms;
    private final TermIndex runTerms;

    Segment(List<ListedFile> files) {
        List<String> folders = files.stream().map(ListedFile::folder).toList();
        names = new Texts(files.stream().map(ListedFile::name).toList());
        sizes = files.stream().mapToLong(ListedFile::sizeBytes).toArray();
        runStarts = IntStream.rangeClosed(0, files.size())
                .filter(i -> i == 0 || i == files.size() || !folders.get(i).equals(folders.get(i - 1)))
                .toArray();
        runFolders = new Texts(Arrays.stream(runStarts, 0, runStarts.length - 1)
                .mapToObj(folders::get)
                .toList());
        nameTerms = new TermIndex(names);
        runTerms = new TermIndex(runFolders);
    }

    private Segment(Segment other, long[] sizes) {
        this.names = other.names;
        this.sizes = sizes;
        this.runFolders = other.runFolders;
        this.runStarts = other.runStarts;
        this.nameTerms = other.nameTerms;
        this.runTerms = other.runTerms;
    }

    /** Takes the sizes of this segment's paths out of the map, and returns a segment that has them and shares the rest. */
    Segment taking(NavigableMap<String, Long> edited) {
        long[] next = null;
        Iterator<Map.Entry<String, Long>> edits =
                edited.subMap(file(0).path(), true, lastPath(), true).entrySet().iterator();
        while (edits.hasNext()) {
            Map.Entry<String, Long> edit = edits.next();
            int number = numberOf(edit.getKey());
            if (number < 0) continue;
            if (next == null) next = sizes.clone();
            next[number] = edit.getValue();
            edits.remove();
        }
        return next == null ? this : new Segment(this, next);
    }

    /** Returns -1 if the segment lacks the path. */
    private int numberOf(String path) {
        for (int low = 0, high = sizes.length - 1; low <= high; ) {
            int middle = (low + high) >>> 1;
            int order = PathRules.compare(file(middle).path(), path);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle - 1;
        }
        return -1;
    }

    String lastPath() {
        return file(sizes.length - 1).path();
    }

    /** The files whose names have all words. */
    BitSet matchNames(List<String> words) {
        BitSet matches = new BitSet();
        for (String word : words) {
            if (!nameTerms.mayHave(word)) return matches;
        }
        matches.set(0, sizes.length);
        for (String word : words) matches.and(namesWith(word));
        return matches;
    }

    /** The other files whose paths have all words. Implied words may be absent, as long as one word is present. */
    BitSet matchFolders(List<String> words, Predicate<String> isImplied) {
        if (!foldersMayHaveAny(words, isImplied)) return new BitSet();
        BitSet matches = matchNames(words);
        matches.flip(0, sizes.length);
        BitSet withAnyWord = new BitSet();
        for (String word : words) {
            BitSet withWord = namesWith(word);
            runTerms.find(word, run -> withWord.set(runStarts[run], runStarts[run + 1]));
            withAnyWord.or(withWord);
            if (!isImplied.test(word)) matches.and(withWord);
        }
        matches.and(withAnyWord);
        return matches;
    }

    boolean hasNameAndSize(int number, PathFilter filter) {
        return sizes[number] != ABSENT
                && filter.allowsSize(sizes[number])
                && (filter.allowsAnyName() || filter.allowsName(names.get(number)));
    }

    ListedFile file(int number) {
        int found = Arrays.binarySearch(runStarts, number);
        String folder = runFolders.get(found < 0 ? -found - 2 : found);
        return new ListedFile(folder.isEmpty() ? names.get(number) : folder + "/" + names.get(number), sizes[number]);
    }

    /** The prefix is empty or ends with a slash. */
    Stream<ListedFile> filesBelow(String prefix) {
        return IntStream.range(0, runFolders.size())
                .filter(run -> (runFolders.get(run) + "/").startsWith(prefix))
                .flatMap(run -> IntStream.range(runStarts[run], runStarts[run + 1]))
                .filter(number -> sizes[number] != ABSENT)
                .mapToObj(this::file);
    }

    long memoryBytes() {
        return names.memoryBytes()
                + runFolders.memoryBytes()
                + nameTerms.memoryBytes()
                + runTerms.memoryBytes()
                + (long) Long.BYTES * sizes.length
                + (long) Integer.BYTES * runStarts.length;
    }

    private boolean foldersMayHaveAny(List<String> words, Predicate<String> isImplied) {
        for (String word : words) {
            if (runTerms.mayHave(word) || isImplied.test(word)) return true;
        }
        return false;
    }

    private BitSet namesWith(String word) {
        BitSet found = new BitSet();
        nameTerms.find(word, found::set);
        return found;
    }
}
