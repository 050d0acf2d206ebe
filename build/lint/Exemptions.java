import static java.util.stream.Collectors.groupingBy;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * The exemption list, resolved against the working tree. Paths are relative to the repository root and use slashes.
 *
 * <p>An entry is the path that a file had in the first release. If no file has that path any more, the entry follows
 * the file to its new package: it matches the unlisted file with the same module, source set and file name. If a new
 * file has that name too, the entry matches the one whose package has the most similar name.
 *
 * @param entries the lines of the list
 * @param exempt the current paths of the exempt files
 * @param checked all other files of the working tree
 * @param problems one message for each entry that matches no file, or more than one
 */
@NullMarked
record Exemptions(
        SortedSet<String> entries, SortedSet<String> exempt, SortedSet<String> checked, List<String> problems) {
    static final String LIST = "build/lint/exempt.txt";
    private static final Set<String> SKIPPED_FOLDERS = Set.of("target", ".git", "node_modules");

    static Exemptions of(Path root) throws IOException {
        SortedSet<String> entries = new TreeSet<>(Files.readAllLines(root.resolve(LIST)));
        entries.removeIf(line -> line.isBlank() || line.startsWith("#"));
        SortedSet<String> checked = filesBelow(root);
        SortedSet<String> exempt = new TreeSet<>(entries);
        exempt.retainAll(checked);
        checked.removeAll(exempt);

        Map<String, List<String>> unlisted = checked.stream().collect(groupingBy(Exemptions::identity));
        Map<String, List<String>> missing = new TreeMap<>(
                entries.stream().filter(entry -> !exempt.contains(entry)).collect(groupingBy(Exemptions::identity)));
        List<String> problems = new ArrayList<>();
        missing.forEach((identity, listed) -> {
            List<String> found = unlisted.getOrDefault(identity, List.of());
            if (found.size() > listed.size()) found = nearest(found, listed);
            if (found.size() > listed.size()) {
                problems.add(String.join(", ", listed) + " could have moved to any of " + found
                        + "; rename the new file, or remove the entry");
                return;
            }
            if (found.size() < listed.size()) {
                problems.add(String.join(" or ", listed) + " no longer exists; remove the entry");
            }
            exempt.addAll(found);
        });
        checked.removeAll(exempt);
        return new Exemptions(entries, exempt, checked, problems);
    }

    /** For each entry, the files whose paths differ from it in the fewest folder names. */
    private static List<String> nearest(List<String> files, List<String> entries) {
        SortedSet<String> nearest = new TreeSet<>();
        for (String entry : entries) {
            TreeMap<Long, List<String>> byDistance = new TreeMap<>(
                    files.stream().collect(groupingBy(file -> namesOnlyIn(file, entry) + namesOnlyIn(entry, file))));
            nearest.addAll(byDistance.firstEntry().getValue());
        }
        return List.copyOf(nearest);
    }

    private static long namesOnlyIn(String path, String other) {
        List<String> others = List.of(other.split("/", -1));
        return Arrays.stream(path.split("/", -1))
                .filter(name -> !others.contains(name))
                .count();
    }

    /**
     * The part of a path that a move to another package keeps. Files that belong to no package keep their path. The first
     * release has the modules of {@code tests/} at the top level.
     */
    private static String identity(String path) {
        String name = path.endsWith("/package-info.java") ? "[^/]+/[^/]+" : "[^/]+";
        return path.replaceFirst("^tests/", "").replaceFirst("^([^/]+/src/[^/]+/).*/(" + name + ")$", "$1$2");
    }

    private static SortedSet<String> filesBelow(Path root) throws IOException {
        SortedSet<String> files = new TreeSet<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                // A Java package may be called "target".
                boolean skip = SKIPPED_FOLDERS.contains(String.valueOf(folder.getFileName()))
                        && !relative(folder).contains("/java/");
                return skip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(relative(file));
                return FileVisitResult.CONTINUE;
            }

            private String relative(Path path) {
                return root.relativize(path).toString().replace('\\', '/');
            }
        });
        return files;
    }
}
