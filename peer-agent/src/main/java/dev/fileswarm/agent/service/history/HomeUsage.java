package dev.fileswarm.agent.service.history;

import java.util.List;
import java.util.Map;

/**
 * The space that a home takes on its disk.
 *
 * @param kinds the bytes of each kind of data that the home has, the largest first
 * @param unprotected the synced and watched folders that have such files
 */
public record HomeUsage(long bytes, Map<String, Long> kinds, List<Unprotected> unprotected) {
    /** The files of a folder that have no original, and that no other machine is known to have. An overwrite would destroy them. */
    public record Unprotected(String path, long files, long bytes) {}
}
