package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.base.text.Typos;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the paths that patterns miss by a typing mistake. The caller shows it the paths of a source. A pattern that merely matches nothing is
 * no evidence, since scripts and ignore files name paths that exist only sometimes. Patterns with wildcards are not examined. Not thread-safe.
 */
@NullMarked
public final class MisspeltPatterns {
    /** Shorter names often differ by one letter and are unrelated, as {@code lib} and {@code lit} are. */
    private static final int MIN_LENGTH = 5;

    private record Plain(String text, List<String> names) {
        boolean appliesAtAnyDepth() {
            return names.size() == 1 && !text.startsWith("/");
        }

        boolean matches(List<String> path) {
            return appliesAtAnyDepth()
                    ? path.contains(names.getFirst())
                    : path.size() >= names.size()
                            && path.subList(0, names.size()).equals(names);
        }
    }

    private final BiPredicate<String, String> isSlip;

    /** The patterns that have matched nothing so far. */
    private final List<Plain> unmatched = new ArrayList<>();

    private final SortedMap<String, String> meant = new TreeMap<>();

    private MisspeltPatterns(List<String> patterns, BiPredicate<String, String> isSlip) {
        this.isSlip = isSlip;
        for (String pattern : patterns) {
            if (!pattern.matches("(?s)|[!#].*|.*[*?\\[\\\\].*"))
                unmatched.add(new Plain(
                        pattern, List.of(pattern.replaceAll("^/|/$", "").split("/", -1))));
        }
    }

    /** For the patterns of a command's options. */
    public static MisspeltPatterns ofOptions(List<String> patterns) {
        return new MisspeltPatterns(patterns, MisspeltPatterns::isSlip);
    }

    /** For the ignore file at the top of a folder, which a scan has accepted. */
    public static MisspeltPatterns ofIgnoreFile(Path folder) throws IOException {
        Path file = folder.resolve(ScanOptions.IGNORE_FILE);
        String text = Files.isRegularFile(file) ? SavedText.decode(Files.readAllBytes(file)) : "";
        return new MisspeltPatterns(text.lines().map(String::stripTrailing).toList(), MisspeltPatterns::isInnerSlip);
    }

    /** Whether any pattern can still turn out to be misspelt. */
    public boolean hasCandidates() {
        return !unmatched.isEmpty();
    }

    /**
     * Takes a path of the source. A file stands for the folders above it too.
     *
     * @param isAffected whether a pattern that matched the path would change its fate
     */
    public void see(String path, boolean isFolder, boolean isAffected) {
        if (!hasCandidates()) return;
        List<String> names = List.of(path.split("/", -1));
        dropMatching(names);
        if (!isAffected) return;
        for (Plain pattern : unmatched) {
            int depth = pattern.names().size();
            boolean canMatch = names.size() > depth
                    || (names.size() == depth && (isFolder || !pattern.text().endsWith("/")));
            if (canMatch && !meant.containsKey(pattern.text()) && isNear(pattern, names, depth))
                meant.put(pattern.text(), String.join("/", names.subList(0, depth)));
        }
    }

    /** Takes the paths of a folder that lie near a pattern. The test gets a path, and whether it is a folder. */
    public void seeFolder(Path folder, BiPredicate<String, Boolean> isAffected) throws IOException {
        if (hasCandidates())
            walk(folder, (names, isFolder) -> {
                String path = String.join("/", names);
                see(path, isFolder, isAffected.test(path, isFolder));
                return unmatched.stream()
                        .anyMatch(pattern ->
                                pattern.names().size() > names.size() && isNear(pattern, names, names.size()));
            });
    }

    /** By each misspelt pattern, the path that it misses. The caller must have shown all paths. */
    public Map<String, String> found() {
        return meant;
    }

    /** The same after only some paths of a folder. Searches the whole folder for a match, if a pattern is under suspicion. */
    public Map<String, String> foundIn(Path folder) throws IOException {
        if (!meant.isEmpty())
            walk(folder, (names, _) -> {
                dropMatching(names);
                return !meant.isEmpty();
            });
        return meant;
    }

    private void dropMatching(List<String> names) {
        for (Plain pattern : unmatched) {
            if (pattern.matches(names)) meant.remove(pattern.text());
        }
        unmatched.removeIf(pattern -> pattern.matches(names));
    }

    private boolean isNear(Plain pattern, List<String> names, int depth) {
        return IntStream.range(0, depth).allMatch(at -> {
            String typed = pattern.names().get(at);
            return typed.equals(names.get(at)) || isSlip.test(typed, names.get(at));
        });
    }

    /** Names that differ in a digit, an extension or a leading dot are siblings, as {@code run-1} and {@code run-2} are. */
    private static boolean isSlip(String typed, String name) {
        return typed.equalsIgnoreCase(name)
                || (typed.length() >= MIN_LENGTH
                        && Typos.isOneMistakeApart(typed, name)
                        && marksOf(typed).equals(marksOf(name)));
    }

    /**
     * Ignore files come from templates, whose words often differ from a project's in their case, their ending or one letter, as
     * {@code MANIFEST}, {@code output} and {@code parts} do. Only a letter that is missing, added or swapped inside a word counts.
     */
    private static boolean isInnerSlip(String typed, String name) {
        return typed.length() > MIN_LENGTH
                && typed.charAt(0) == name.charAt(0)
                && typed.charAt(typed.length() - 1) == name.charAt(name.length() - 1)
                && !typed.equalsIgnoreCase(name)
                && isSlip(typed, name)
                && !stemOf(typed).startsWith(stemOf(name))
                && !stemOf(name).startsWith(stemOf(typed))
                && (typed.length() != name.length()
                        || typed.chars().sum() == name.chars().sum());
    }

    private static String stemOf(String name) {
        int dot = name.lastIndexOf('.');
        return dot > 0 ? name.substring(0, dot) : name;
    }

    /** The digits and dots of a name, and its extension. */
    private static String marksOf(String name) {
        return name.replaceAll("[^0-9.]", "") + name.substring(stemOf(name).length());
    }

    /** The visitor gets the names of a path and whether it is a folder, and returns whether to enter it. */
    private static void walk(Path folder, BiPredicate<List<String>, Boolean> visitor) throws IOException {
        if (!Files.isDirectory(folder)) return;
        Path root = folder.toRealPath();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                return path.equals(root) || visit(path, /* isFolder= */ true)
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                visit(path, Files.isDirectory(path));
                return FileVisitResult.CONTINUE;
            }

            // The scan reports an unreadable path, unless a pattern leaves it out.
            @Override
            public FileVisitResult visitFileFailed(Path path, IOException failure) {
                if (!path.equals(root)) visit(path, Files.isDirectory(path));
                return FileVisitResult.CONTINUE;
            }

            private boolean visit(Path path, boolean isFolder) {
                return visitor.test(
                        List.of(PathNames.current().treePath(root, path).split("/", -1)), isFolder);
            }
        });
    }
}
