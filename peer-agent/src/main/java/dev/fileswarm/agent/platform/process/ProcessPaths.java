package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Recognizes the paths that mean another file in each process, such as {@code /dev/stdout} and links to it. */
public final class ProcessPaths {
    private static final Set<String> FOLDERS = Set.of("/dev/fd", "/proc/self", "/proc/thread-self");

    private static final Set<String> STANDARD_OUTPUT = Set.of("/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");

    /** Linux follows no more. */
    private static final int MAX_LINKS = 40;

    private ProcessPaths() {}

    /** Whether the text is one of the usual names of standard output. */
    public static boolean namesStandardOutput(String path) {
        return STANDARD_OUTPUT.contains(path);
    }

    /** The path must be absolute, and need not exist. */
    public static boolean isPerProcess(Path path) {
        try {
            return Platform.current() != Platform.WINDOWS && isPerProcess(path, MAX_LINKS);
        } catch (IOException e) {
            return false; // the code that opens the path reports this
        }
    }

    private static boolean isPerProcess(Path path, int linksLeft) throws IOException {
        Path reached = Path.of("/");
        int count = path.getNameCount();
        for (int i = 0; i < count; i++) {
            reached = reached.resolve(path.getName(i)).normalize();
            if (FOLDERS.contains(reached.toString())) return true;
            if (!Files.isSymbolicLink(reached)) continue;
            Path target = reached.resolveSibling(Files.readSymbolicLink(reached));
            if (i + 1 < count) target = target.resolve(path.subpath(i + 1, count));
            return linksLeft > 0 && isPerProcess(target, linksLeft - 1);
        }
        return false;
    }
}
