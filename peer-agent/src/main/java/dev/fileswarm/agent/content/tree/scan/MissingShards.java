package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Names the shards that a checkpoint or a data set lacks, from the numbers in file names and from Hugging Face's indexes. */
public final class MissingShards {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern SHARD = Pattern.compile(
            "(?<!\\d)(?<number>\\d{1,6})(?<of>-of-|_of_|of)(?<total>\\d{1,6})(?<hash>-[0-9a-f]{16})?(?<suffix>(?:\\.\\w+)*)$");
    private static final Pattern INDEX = Pattern.compile("\\.index(\\.\\w+)?\\.json$");

    /** These formats count from 1. TensorFlow and data sets count from 0. */
    private static final Pattern WEIGHTS =
            Pattern.compile("\\.(bin|ckpt|gguf|h5|msgpack|onnx|pdparams|pt|pth|safetensors)(\\.part\\w+)?$");

    /** A shorter number may count something else, as in {@code page-1-of-3.jpg}. */
    private static final int PADDED_DIGITS = 4;

    private static final Pattern SHARDED_FORMAT = Pattern.compile("\\.(gguf|safetensors)\\b");

    /** What downloads leave beside the shards. */
    private static final Pattern SIDE_FILE = Pattern.compile("\\.(aria2|crdownload|incomplete|lock|metadata)$");

    private static final int MAX_INDEXES = 1_000;
    private static final int MAX_MISSING = 100_000;

    /** The files whose paths differ only in the number between the prefix and the suffix. */
    private record Series(String prefix, String suffix, int total) {
        String pathOf(String digits) {
            return prefix + digits + suffix;
        }
    }

    /** The numbers that a series has, as its names write them. */
    private final Map<Series, Map<Integer, String>> numbers = new LinkedHashMap<>();

    private final List<String> indexes = new ArrayList<>();
    private final List<String> placeholders = new ArrayList<>();
    private final Set<Path> foldersOfShards = new HashSet<>();

    /** Takes the path of a file or a link. */
    void examine(String path, Path location) {
        if (path.contains(".index.")
                && indexes.size() < MAX_INDEXES
                && INDEX.matcher(path).find()) indexes.add(path);
        if (path.indexOf("of", path.lastIndexOf('/')) < 0) return;
        Matcher shard = SHARD.matcher(path);
        if (!shard.find() || SIDE_FILE.matcher(path).find()) return;
        String digits = shard.group("number");
        if (digits.length() < PADDED_DIGITS && !SHARDED_FORMAT.matcher(path).find()) return;
        int number = Integer.parseInt(digits);
        String suffix = shard.group("of")
                + shard.group("total")
                + (shard.group("hash") == null ? "" : "-*")
                + shard.group("suffix");
        Series series = new Series(path.substring(0, shard.start()), suffix, Integer.parseInt(shard.group("total")));
        if (number > series.total()) return;
        numbers.computeIfAbsent(series, _ -> new HashMap<>()).put(number, digits);
        foldersOfShards.add(location.resolveSibling(""));
        if (placeholders.size() < MAX_MISSING && isPlaceholder(location)) placeholders.add(path);
    }

    /** {@link IncompleteFiles} reports the empty files of other formats. */
    private static boolean isPlaceholder(Path shard) {
        try {
            return Files.size(shard) == 0 && shard.toString().matches("(?s).*\\.(bin|pth)");
        } catch (IOException danglingLink) {
            return true;
        }
    }

    /** The shards that belong with some files below a folder, and are not on the disk. Returns absolute paths. */
    public static List<String> among(Path folder, List<Path> files) {
        MissingShards shards = new MissingShards();
        Map<String, Path> byPath = new HashMap<>();
        files.forEach(file -> byPath.put(PathNames.current().treePath(folder, file), file));
        byPath.forEach(shards::examine);
        shards.addNeighbours(folder);
        PathSample missing = shards.findWith(
                files.size() > 1 ? shards.indexes : List.of(),
                index -> PathNames.current().locate(folder, index),
                path -> isPlainFile(PathNames.current().locate(folder, path)),
                parent -> byPath.keySet().stream()
                        .anyMatch(path -> TreePaths.parent(path).equals(parent) && namesWeights(path)));
        return missing.paths().stream().map(path -> folder + "/" + path).toList();
    }

    /** Counts the shards beside the examined ones as present, since files that are shared one by one need not come in one command. */
    private void addNeighbours(Path root) {
        MissingShards onDisk = new MissingShards();
        for (Path folder : foldersOfShards) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(MissingShards::isPlainFile)
                        .forEach(file -> onDisk.examine(PathNames.current().treePath(root, file), file));
            } catch (IOException | UncheckedIOException e) {
                // Then only the examined shards count.
            }
        }
        numbers.forEach((series, present) -> present.putAll(onDisk.numbers.getOrDefault(series, Map.of())));
    }

    private static boolean isPlainFile(Path path) {
        return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
    }

    PathSample find(Source source, TreeIndex tree) {
        if (!source.isFolder()) addNeighbours(source.root().resolveSibling(""));
        return findWith(
                source.isFolder() ? indexes : List.of(),
                source::locate,
                path -> tree.find(path).isPresent(),
                folder -> tree.children(folder).anyMatch(MissingShards::isWeights));
    }

    private PathSample findWith(
            List<String> indexFiles,
            Function<String, Path> locate,
            Predicate<String> exists,
            Predicate<String> hasWeights) {
        Set<String> missing = new TreeSet<>(placeholders);
        Map<Series, Map<Integer, String>> unindexed = new LinkedHashMap<>(numbers);
        for (String index : indexFiles) {
            String folder = TreePaths.parent(index);
            Set<String> shards = shardsNamedIn(locate.apply(index)).stream()
                    .map(name -> TreePaths.child(folder, name))
                    .collect(Collectors.toSet());
            missing.addAll(absentOf(shards, folder, exists, hasWeights));
            // Loaders follow the index, and some models have fewer shards than their names say.
            unindexed
                    .entrySet()
                    .removeIf(series -> series.getValue().values().stream()
                            .map(series.getKey()::pathOf)
                            .allMatch(shards::contains));
        }
        unindexed.forEach((series, present) -> gapsIn(series, present)
                .limit(Math.max(0, MAX_MISSING - missing.size()))
                .forEach(missing::add));
        return new PathSample(
                missing.size(), missing.stream().limit(PathSample.MAX_REVIEWED).toList());
    }

    private static Stream<String> gapsIn(Series series, Map<Integer, String> present) {
        boolean countsFromOne = !present.containsKey(0)
                && (present.containsKey(series.total())
                        || WEIGHTS.matcher(series.prefix() + series.suffix()).find());
        int first = countsFromOne ? 1 : 0;
        int width = present.values().stream().mapToInt(String::length).min().orElseThrow();
        return IntStream.range(first, first + series.total())
                .filter(number -> !present.containsKey(number))
                .mapToObj(Integer::toString)
                .map(digits -> series.pathOf("0".repeat(Math.max(0, width - digits.length())) + digits));
    }

    private static List<String> absentOf(
            Set<String> shards, String folder, Predicate<String> exists, Predicate<String> hasWeights) {
        List<String> absent = shards.stream().filter(exists.negate()).toList();
        // A selection of "*.json" and one format also has the indexes of the other formats.
        boolean isOfOtherFormat = !shards.isEmpty() && absent.size() == shards.size() && hasWeights.test(folder);
        return isOfOtherFormat ? List.of() : absent;
    }

    private static boolean isWeights(TreeEntry entry) {
        return namesWeights(entry.path());
    }

    private static boolean namesWeights(String path) {
        return WEIGHTS.matcher(path).find() && !path.endsWith("training_args.bin");
    }

    /** Empty for a file that is no such index. */
    private static Set<String> shardsNamedIn(Path index) {
        Set<String> names = new HashSet<>();
        if (!Files.isRegularFile(index)) return Collections.unmodifiableSet(names);
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), index)) {
            json.nextToken();
            for (String key = json.nextName(); key != null; key = json.nextName()) {
                json.nextToken();
                if (key.equals("weight_map") && json.isExpectedStartObjectToken()) break;
                json.skipChildren();
            }
            while (names.size() < MAX_MISSING && json.nextName() != null) {
                String name = json.nextStringValue();
                if (name == null) break;
                if (!name.contains("/")) names.add(name);
            }
            return Collections.unmodifiableSet(names);
        } catch (JacksonException e) {
            return Set.of();
        }
    }
}
