package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.content.store.SharedEntry;
import org.jspecify.annotations.NullMarked;

/** Hears what happens to {@link SharedFiles}. Called without locks, on the thread that made the change. */
@NullMarked
public interface SharedFilesListener {
    /** A file that was missing has returned, and is shared as before. */
    void back(SharedEntry entry);

    /** A file is no longer shared. */
    void withdrawn(SharedEntry entry, Reason reason);

    /** Why a file is no longer shared. */
    enum Reason {
        WITHDRAWN,
        /** It cannot be reached, and is shared again if it returns unchanged. */
        DELETED,
        CHANGED,
        /** The same path was shared again with another layout, name or content. */
        REPLACED
    }
}
