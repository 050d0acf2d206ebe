package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Guesses which former file a file under a new path was made from. */
final class RenamedFiles {
    /** Files beyond it are not found. */
    private static final int MAX_KEYS = 200_000;

    /** A number that more files have in the same place does not tell them apart. */
    private static final int MAX_FILES_PER_NUMBER = 1_024;

    private static final int MAX_NUMBERS = 8;
    private static final int STEPS_PER_FILE = 64;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** Takes {@code step-10} rather than {@code step-9}. */
    private static final Comparator<TreeEntry.File> LATEST_LAST = Comparator.comparing(
            TreeEntry.File::path, Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));

    /** The keys are hashes, since paths are untrusted and may be long. */
    private final Map<Integer, TreeEntry.File> formers = new HashMap<>();

    private final Map<PlacedNumber, List<TreeEntry.File>> byNumber = new HashMap<>();

    private final Pacer pacer = new Pacer();
    private int numberCount;

    /** One of the numbers in a path. Paths have the same shape if they differ only in their numbers. */
    private record PlacedNumber(int shapeHash, int place, int digitsHash) {}

    void add(TreeEntry.File former) {
        if (formers.size() + numberCount >= MAX_KEYS) return;
        keysOf(former).forEach(key -> formers.merge(key, former, BinaryOperator.maxBy(LATEST_LAST)));
        for (PlacedNumber number : numbersOf(former)) {
            byNumber.computeIfAbsent(number, _ -> new ArrayList<>()).add(former);
            numberCount++;
        }
    }

    TreeEntry.@Nullable File formerOf(TreeEntry.File next) {
        return withMostNumbersOf(next)
                .or(() -> keysOf(next).stream()
                        .map(formers::get)
                        .filter(Objects::nonNull)
                        .findFirst())
                .orElse(null);
    }

    /** A shard keeps its ranks, however many counters change around them. */
    private Optional<TreeEntry.File> withMostNumbersOf(TreeEntry.File next) {
        Map<TreeEntry.File, Integer> shared = new HashMap<>();
        for (PlacedNumber number : numbersOf(next)) {
            List<TreeEntry.File> files = byNumber.getOrDefault(number, List.of());
            if (files.size() > MAX_FILES_PER_NUMBER) continue;
            pacer.advance((long) STEPS_PER_FILE * files.size());
            files.forEach(file -> shared.merge(file, 1, Integer::sum));
        }
        return shared.entrySet().stream()
                .max(Map.Entry.<TreeEntry.File, Integer>comparingByValue()
                        .thenComparing(Map.Entry::getKey, LATEST_LAST))
                .map(Map.Entry::getKey);
    }

    /** The last numbers in the path of a large file. */
    private static List<PlacedNumber> numbersOf(TreeEntry.File file) {
        if (!file.isLarge()) return List.of();
        int shapeHash = shapeHashOf(file);
        List<String> digits =
                NUMBER.matcher(file.path()).results().map(MatchResult::group).toList();
        return IntStream.range(Math.max(0, digits.size() - MAX_NUMBERS), digits.size())
                .mapToObj(place ->
                        new PlacedNumber(shapeHash, place, digits.get(place).hashCode()))
                .toList();
    }

    private static int shapeHashOf(TreeEntry.File file) {
        return NUMBER.matcher(file.path()).replaceAll("0").hashCode();
    }

    /** What else a rename may keep, the strongest evidence first. The size of a small file says too little. */
    private static List<Integer> keysOf(TreeEntry.File file) {
        if (!file.isLarge()) return List.of(shapeHashOf(file));
        List<Integer> keys = new ArrayList<>(
                List.of(shapeHashOf(file), Objects.hash(TreePaths.name(file.path()), file.sizeBytes())));
        List<PlacedNumber> numbers = numbersOf(file);
        if (!numbers.isEmpty()) keys.add(Objects.hash(numbers.getLast().digitsHash(), file.sizeBytes()));
        keys.add(Long.hashCode(file.sizeBytes()));
        return Collections.unmodifiableList(keys);
    }
}
