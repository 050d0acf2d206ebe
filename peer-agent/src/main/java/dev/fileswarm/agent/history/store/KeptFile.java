package dev.fileswarm.agent.history.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file whose bytes history has.
 *
 * @param entry see {@link EntryText}
 * @param version the one that its folder was at; 0 if that is unknown
 * @param timeMillis when it was superseded, since 1970
 * @param clockMillis the same by the {@link HistoryClock}
 * @param mode see {@link Modes}; null if it is unknown
 * @param shelf the name of the {@linkplain Shelves shelf} that has it; null if the home does
 */
public record KeptFile(
        String path,
        String entry,
        Reason reason,
        long version,
        boolean isPrivate,
        long timeMillis,
        long clockMillis,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer mode,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String shelf) {
    static final String HOME = "";

    /** What has happened to a file, the most final first. */
    public enum Reason {
        /** It was an edit that no version has. */
        DISCARDED,
        DELETED,
        REPLACED;

        /** For the former file of a pair. */
        public static Reason of(EntryPair pair) {
            return pair.next() instanceof TreeEntry.File ? REPLACED : DELETED;
        }
    }

    public TreeEntry.File file() {
        return (TreeEntry.File) Objects.requireNonNull(EntryText.parse(path, entry));
    }

    public String content() {
        return entry.substring(1);
    }

    /** The name of its shelf, or {@link #HOME}. */
    String place() {
        return shelf == null ? HOME : shelf;
    }

    KeptFile onShelf(String name) {
        return new KeptFile(path, entry, reason, version, isPrivate, timeMillis, clockMillis, mode, name);
    }
}
