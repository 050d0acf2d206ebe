package dev.fileswarm.agent.sync.table;

import dev.fileswarm.protocol.chain.PathEntry;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the tag, and where it comes from.
 *
 * @param entry null if the path is absent
 * @param version the one that has put it at its path; after a checkpoint, it may be a later one
 * @param since from this version on, each entry of the path has replaced one that its author had
 * @param author the machine that must have had the bytes; {@link #UNKNOWN_AUTHOR} after a checkpoint
 */
@NullMarked
public record Revision(@Nullable PathEntry entry, long version, long since, String author) {
    public static final String UNKNOWN_AUTHOR = "";
    public static final Revision NONE = new Revision(null, 0, 0, UNKNOWN_AUTHOR);

    public Revision {
        if (entry == null) {
            version = 0;
            since = 0;
            author = UNKNOWN_AUTHOR;
        }
    }

    public boolean exists() {
        return entry != null;
    }

    public boolean isFolder() {
        return entry instanceof PathEntry.Folder;
    }

    /** Whether this is an earlier revision's entry, or is known to be an edit of it. */
    public boolean continues(Revision earlier) {
        return has(earlier.entry) || (isFolder() == earlier.isFolder() && since <= earlier.version);
    }

    public boolean has(@Nullable PathEntry other) {
        return PathEntry.areEqual(entry, other);
    }
}
