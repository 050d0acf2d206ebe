package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Typos;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the path that an exclude pattern misses by a typing mistake, and that a push would therefore publish. A pattern that merely
 * matches nothing is no evidence, since scripts exclude paths that exist only sometimes.
 *
 * @param patterns all that the push has, relative to the folder
 */
@NullMarked
record MisspeltPatterns(Path folder, List<String> patterns) {
    /** Shorter names often differ by one letter and are unrelated, as {@code lib} and {@code lit} are. */
    private static final int MIN_LENGTH = 5;

    /** Returns a path within the folder. Only a pattern without wildcards can have one. */
    Optional<String> meantBy(String pattern) {
        if (pattern.matches("(?s)!.*|.*[*?\\[\\\\].*")) return Optional.empty();
        String typed = pattern.replaceAll("^/|/$", "");
        try {
            Path meant = folder;
            for (String name : typed.split("/", -1)) {
                meant = nearestIn(meant, name).orElse(null);
                if (meant == null) return Optional.empty();
            }
            String path = PathNames.current().treePath(folder, meant);
            boolean isFolder = Files.isDirectory(meant);
            boolean isMissed = !path.equals(typed)
                    && (isFolder || !pattern.endsWith("/"))
                    && PathFilter.of(List.of(), patterns).selects(path, isFolder);
            return isMissed && !existsAtAnyDepth(typed) ? Optional.of(path) : Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // a file has no entries, and the scan reports an unreadable folder
        }
    }

    private static Optional<Path> nearestIn(Path parent, String typed) throws IOException {
        List<String> names;
        try (Stream<Path> entries = Files.list(parent)) {
            names = entries.map(MisspeltPatterns::nameOf).sorted().toList();
        }
        return names.contains(typed)
                ? Optional.of(parent.resolve(typed))
                : names.stream().filter(name -> isSlip(typed, name)).findFirst().map(parent::resolve);
    }

    /** Names that differ in a digit, an extension or a leading dot are siblings, as {@code run-1} and {@code run-2} are. */
    private static boolean isSlip(String typed, String name) {
        return typed.equalsIgnoreCase(name)
                || (typed.length() >= MIN_LENGTH
                        && marksOf(typed).equals(marksOf(name))
                        && Typos.isOneMistakeApart(typed, name));
    }

    /** The digits and dots of a name, and its extension. */
    private static String marksOf(String name) {
        int dot = name.lastIndexOf('.');
        return name.replaceAll("[^0-9.]", "") + (dot > 0 ? name.substring(dot) : "");
    }

    private boolean existsAtAnyDepth(String name) throws IOException {
        if (name.contains("/")) return false;
        try (Stream<Path> paths = Files.walk(folder.toRealPath())) {
            return paths.skip(1).anyMatch(path -> nameOf(path).equals(name));
        }
    }

    private static String nameOf(Path path) {
        return Objects.toString(path.getFileName(), "");
    }
}
