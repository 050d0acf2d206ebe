package dev.fileswarm.agent.cli.access;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Shields a child process from the signals that a terminal sends to its whole foreground process group. */
@NullMarked
final class Detached {
    /**
     * Precedes the child's command line, and keeps its pid. The child gets a session of its own where {@code setsid} exists.
     * Elsewhere, as on macOS, it inherits the terminal's signals as ignored, and the JVM leaves them so.
     * GNU {@code env} resets the signals that the caller ignores, which the child would pass on to its hooks and their servers.
     */
    static final List<String> PREFIX = List.of("/bin/sh", "-c", """
            if command -v setsid >/dev/null; then
                if env --default-signal true 2>/dev/null; then exec env --default-signal setsid "$@"; fi
                exec setsid "$@"
            fi
            trap '' HUP INT QUIT TSTP
            exec "$@"
            """, "sh");

    private Detached() {}
}
