package dev.fileswarm.agent.content.tree.compare;

import dev.fileswarm.agent.content.tree.NameCollision;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds out which differently spelled paths lead to one entry of a folder, on a disk that ignores case or Unicode normalization.
 *
 * <p>Two such names are one entry if both exist, but their folder does not list both. Inodes cannot tell: hard links share one, and some
 * FUSE file systems give each spelling its own. The disk is read only for paths that could be one. Not thread-safe.
 */
public final class NameAliases {
    private final Path root;
    private final Map<String, Set<String>> listings = new HashMap<>();

    public NameAliases(Path root) {
        this.root = root;
    }

    /**
     * Maps each unwanted path to the wanted one that deleting it would delete too. It takes four bytes for any other unwanted path.
     *
     * @param unwanted has none of the wanted paths
     */
    public Map<String, String> find(Supplier<Stream<String>> unwanted, Supplier<Stream<String>> wanted)
            throws IOException {
        int[] hashes = unwanted.get()
                .mapToInt(path -> NameCollision.keyOf(path).hashCode())
                .sorted()
                .toArray();
        if (hashes.length == 0) return Map.of();
        Map<String, List<String>> candidates = new HashMap<>();
        wanted.get().forEach(path -> {
            String key = NameCollision.keyOf(path);
            if (Arrays.binarySearch(hashes, key.hashCode()) >= 0)
                candidates.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(path);
        });
        if (candidates.isEmpty()) return Map.of();
        Map<String, String> aliases = new HashMap<>();
        for (String path : (Iterable<String>) unwanted.get()::iterator) {
            for (String other : candidates.getOrDefault(NameCollision.keyOf(path), List.of())) {
                if (areOneEntry(path, other)) aliases.put(path, other);
            }
        }
        return Collections.unmodifiableMap(aliases);
    }

    /** The paths must have the same {@linkplain NameCollision#keyOf key}. */
    public boolean areOneEntry(String first, String second) throws IOException {
        if (first.equals(second)) return true;
        if (!exists(first) || !exists(second)) return false;
        String parent = TreePaths.parent(first);
        List<String> names = List.of(TreePaths.name(first), TreePaths.name(second));
        return areOneEntry(parent, TreePaths.parent(second))
                && (names.getFirst().equals(names.getLast()) || !listing(parent).containsAll(names));
    }

    private boolean exists(String path) throws IOException {
        return FileStatus.find(PathNames.current().locate(root, path)).isPresent();
    }

    private Set<String> listing(String folder) throws IOException {
        Set<String> names = listings.get(folder);
        if (names != null) return names;
        names = new HashSet<>();
        try (DirectoryStream<Path> children =
                Files.newDirectoryStream(PathNames.current().locate(root, folder))) {
            for (Path child : children) names.add(PathNames.current().treePath(child.getFileName()));
        }
        listings.put(folder, names);
        return names;
    }
}
