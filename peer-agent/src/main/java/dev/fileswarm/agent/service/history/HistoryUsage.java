package dev.fileswarm.agent.service.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The size of history, and how far back it reaches.
 *
 * @param budgetBytes 0 if it is switched off
 * @param since when its oldest file was superseded; null if it has none
 */
public record HistoryUsage(
        long bytes, long budgetBytes, @Nullable Instant since) {}
