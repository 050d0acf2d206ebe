package dev.fileswarm.agent.content.tree;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names under which an update keeps the user's side of a conflict, such as {@code draft (conflict, ben).md}. Pushes leave those
 * out. A sync therefore names the copies that it publishes {@code draft (conflict from ben).md}.
 */
public final class ConflictNames {
    private static final String MARK = " (conflict, ";
    private static final Pattern NAME = Pattern.compile("(?s).+ \\(conflict, [^ ()]+( [0-9]+)?\\)(\\.tar)?(\\.[^.]*)?");

    private static final String SHARED_MARK = " (conflict from ";
    private static final Pattern SHARED_NAME =
            Pattern.compile("(?s).+ \\(conflict from [^ ()]+( [0-9]+)?\\)(\\.tar)?(\\.[^.]*)?");

    private static final Pattern EITHER_NAME =
            Pattern.compile("(?s)(.+) \\(conflict(?:,| from) ([^ ()]+)(?: [0-9]+)?\\)((?:\\.tar)?(?:\\.[^.]*)?)");

    private static final String SPARE_MARK = " (former";

    private ConflictNames() {}

    /**
     * What the name of a conflict copy says.
     *
     * @param original the name of the other side
     * @param user the machine whose side the copy is
     */
    public record Origin(String original, String user) {
        /** Returns a free name beside the copy that still names the user, but marks no conflict. */
        public Path settledName(Path copy) {
            return free(copy.resolveSibling(original), " (" + user);
        }
    }

    /** Empty unless the name is that of a conflict copy, of either kind. */
    public static Optional<Origin> originOf(String name) {
        Matcher parts = EITHER_NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new Origin(parts.group(1) + parts.group(3), parts.group(2)))
                : Optional.empty();
    }

    public static boolean isShared(String name) {
        return name.contains(SHARED_MARK) && SHARED_NAME.matcher(name).matches();
    }

    /** How the paths of all published conflict copies of the same file begin. Empty unless this path is such a copy. */
    public static Optional<String> sharedPrefixOf(String path) {
        return isShared(TreePaths.name(path))
                ? Optional.of(path.substring(0, path.lastIndexOf(SHARED_MARK) + SHARED_MARK.length()))
                : Optional.empty();
    }

    /** Whether a conflict copy and another path beside it are copies of the same file. */
    public static boolean areOfOneFile(String copy, String other) {
        return originOf(TreePaths.name(copy))
                .map(Origin::original)
                .equals(originOf(TreePaths.name(other)).map(Origin::original));
    }

    public static boolean isOfEitherKind(String name) {
        return name.contains(" (conflict") && (isOne(name) || isShared(name));
    }

    public static boolean isOne(String name) {
        return name.contains(MARK) && NAME.matcher(name).matches();
    }

    /** Returns a free name beside a file. */
    public static Path beside(Path file, String user, boolean isShared) {
        return free(file, (isShared ? SHARED_MARK : MARK) + user);
    }

    /** The same for a path of a tree. */
    public static String beside(String path, String user, boolean isShared, Predicate<String> isTaken) {
        String folder = TreePaths.parent(path);
        String mark = (isShared ? SHARED_MARK : MARK) + user;
        return TreePaths.child(
                folder, free(TreePaths.name(path), mark, name -> isTaken.test(TreePaths.child(folder, name))));
    }

    /** Returns a free name for a second file of this name that is in no conflict with the first, such as {@code draft (new).md}. */
    public static String forNewcomer(String name, Predicate<String> isTaken) {
        return free(name, " (new", isTaken);
    }

    /** Returns a free name for a synced folder that makes way for another, such as {@code data (former)}. */
    public static String spare(String name, Predicate<String> isTaken) {
        return free(name, SPARE_MARK, isTaken);
    }

    public static boolean isSpare(String name) {
        return name.contains(SPARE_MARK);
    }

    private static Path free(Path file, String mark) {
        return file.resolveSibling(free(
                file.getFileName().toString(),
                mark,
                name -> Files.exists(file.resolveSibling(name), LinkOption.NOFOLLOW_LINKS)));
    }

    private static String free(String name, String mark, Predicate<String> isTaken) {
        for (int number = 1; ; number++) {
            String marked = FileNames.marked(name, mark + (number == 1 ? "" : " " + number) + ")");
            if (!isTaken.test(marked)) return marked;
        }
    }
}
