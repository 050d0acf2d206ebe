package dev.fileswarm.agent.platform.names;

import dev.fileswarm.agent.platform.Platform;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The one conversion between a {@link Path} and a tree's path.
 *
 * <p>A tree's path is the same on every system: names joined by {@code /}, and empty for the root. A name may hold any other character
 * but NUL, including {@code \} and {@code :}. The conversion keeps case and Unicode normalization, and its two directions undo each other.
 * It does not check a path: the reader of an index has refused absolute paths and {@code ..} before.
 */
public interface PathNames {
    static PathNames of(Platform platform) {
        return switch (platform) {
            case LINUX, POSIX -> VerbatimNames.INSTANCE;
            case WINDOWS -> EscapedNames.INSTANCE;
        };
    }

    static PathNames current() {
        return of(Platform.current());
    }

    /** Where a tree's path, or one name of it, lies below a folder. */
    Path locate(Path folder, String treePath);

    /** The tree's path for a relative path, or for one name from a folder's listing. */
    String treePath(Path relative);

    /** The tree's path of a location at or below a folder. */
    default String treePath(Path folder, Path location) {
        return treePath(folder.relativize(location));
    }

    /** Says why this system would take a single name, used as it is, for something other than a file of that name. */
    Optional<String> problemWith(String name);

    /** How a new file is named on disk that has this name in a tree or on another machine. */
    String spell(String name);

    /** Whether a word of the user's is an absolute path of this system, and so no name or reference. */
    boolean isAbsolute(String text);

    /** A path of this system as text, with a slash for each separator. */
    String withSlashes(String text);

    /** Parses an argument as a path. It accepts characters that the system forbids, since the argument may be a reference or a pattern. */
    Path parse(String text);
}
