package dev.fileswarm.agent.service.history;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The size of history, and how far back it reaches.
 *
 * @param budgetBytes that of the home's disk; 0 if history is switched off
 * @param since when its oldest file was superseded; null if it has none
 * @param elsewhere the parts of it that lie outside the home
 */
public record HistoryUsage(
        long bytes, long budgetBytes, @Nullable Instant since, List<Elsewhere> elsewhere) {
    /** A hidden folder on the disk of a user's folder. */
    public record Elsewhere(String path, long bytes) {}
}
