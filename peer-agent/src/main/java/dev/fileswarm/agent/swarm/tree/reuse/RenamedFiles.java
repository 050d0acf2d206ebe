package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Guesses which former file a file under a new path was made from. */
final class RenamedFiles {
    /** Files beyond it are not found. */
    private static final int MAX_KEYS = 200_000;

    private static final int MAX_NUMBERS = 8;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** Takes {@code step-10} rather than {@code step-9}. */
    private static final BinaryOperator<TreeEntry.File> LATEST = BinaryOperator.maxBy(Comparator.comparing(
            TreeEntry.File::path, Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));

    /** The keys are hashes, since paths are untrusted and may be long. */
    private final Map<Integer, TreeEntry.File> formers = new HashMap<>();

    void add(TreeEntry.File former) {
        if (formers.size() < MAX_KEYS) keysOf(former).forEach(key -> formers.merge(key, former, LATEST));
    }

    TreeEntry.@Nullable File formerOf(TreeEntry.File next) {
        return keysOf(next).stream()
                .map(formers::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** What a rename may keep, the strongest evidence first. The size of a small file says too little. */
    private static List<Integer> keysOf(TreeEntry.File file) {
        String path = file.path();
        String withoutNumbers = NUMBER.matcher(path).replaceAll("0");
        if (!file.isLarge()) return List.of(withoutNumbers.hashCode());
        List<Integer> keys = new ArrayList<>();
        NUMBER.matcher(path)
                .results()
                .limit(MAX_NUMBERS)
                .forEach(number ->
                        keys.add((path.substring(0, number.start()) + "*" + path.substring(number.end())).hashCode()));
        keys.add(Objects.hash(withoutNumbers, TreePaths.name(path)));
        keys.add(withoutNumbers.hashCode());
        keys.add(Objects.hash(TreePaths.name(path), file.sizeBytes()));
        keys.add(Long.hashCode(file.sizeBytes()));
        return keys;
    }
}
