package dev.fileswarm.agent.sync.table;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Where a {@link PathTable} lies. Paths and keys are sorted in index order. A crash undoes all changes since the last commit. */
@NullMarked
public interface Storage {
    @Nullable
    PathRow find(String path);

    /** The first row at this path or after it. */
    @Nullable
    PathRow ceilingRow(String path);

    void put(PathRow row);

    void remove(String path);

    /** The first key that is not before this one. */
    @Nullable
    String ceilingKey(String key);

    /** Counts the keys from the first on, and before the second. */
    long countKeys(String from, String to);

    void addKey(String key);

    void removeKey(String key);

    /** As of the last commit. */
    TableState state();

    /** Stores all changes in one step. They survive a power cut only if they are durable. */
    void commit(TableState state, boolean isDurable);
}
