package dev.fileswarm.agent.base.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * What the program itself keeps in the home of an identity and in a tracker's folder: keys, tokens and messages. Whoever shares
 * a folder that such a one lies in does not mean them; other files that lie there are shared like any others.
 */
public final class OwnFiles {
    private static final Set<String> OF_HOME = Set.of(
            "key",
            "config.toml",
            "config-changes.json",
            "session.json",
            "cluster.json",
            "handover.json",
            "known-peers",
            "table.json",
            "history",
            "agent.json",
            "agent.lock",
            "store",
            "log");
    private static final Set<String> OF_TRACKER =
            Set.of("operator-token", "private-key.pem", "certificate.pem", "store");

    private OwnFiles() {}

    /** Whether the path is one of them, or lies below one. */
    public static boolean hold(Path path) {
        for (Path above = path; above.getParent() != null; above = above.getParent()) {
            if (isOne(above)) return true;
        }
        return false;
    }

    /** Looks at the disk only where the name is one of theirs. */
    public static boolean isOne(Path path) {
        String name = path.getFileName().toString();
        return (OF_HOME.contains(name) && has(path, "key") && has(path, "config.toml"))
                || (OF_TRACKER.contains(name) && has(path, "operator-token"));
    }

    private static boolean has(Path path, String neighbour) {
        return Files.exists(path.resolveSibling(neighbour));
    }
}
