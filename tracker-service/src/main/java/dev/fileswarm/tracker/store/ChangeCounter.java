package dev.fileswarm.tracker.store;

import org.jspecify.annotations.NullMarked;

/**
 * Counts the writes to each collection. Only a tracker's own embedded store has one. A counter that trackers raised in a shared
 * database would miss the writes of a tracker that is killed before raising it.
 */
@NullMarked
public interface ChangeCounter {
    /** Rises before a write is acknowledged. A query that starts after this call sees every write that it has counted. */
    long changesOf(String collection);
}
