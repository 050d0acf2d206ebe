package dev.fileswarm.tracker.search;

import dev.fileswarm.tracker.content.FileName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects files. A field that is null matches everything.
 *
 * @param words each must be the start of a term of the path
 * @param name the whole name of the file
 */
record PathFilter(
        List<String> words,
        @Nullable String name,
        @Nullable Long minSizeBytes,
        @Nullable Long maxSizeBytes) {
    /** The terms that a file of that name has; none if no file can have it. */
    List<String> nameTerms() {
        return name == null || name.length() > FileName.MAX_BYTES ? List.of() : FileName.words(name);
    }

    boolean allowsSize(long bytes) {
        return (minSizeBytes == null || bytes >= minSizeBytes) && (maxSizeBytes == null || bytes <= maxSizeBytes);
    }
}
