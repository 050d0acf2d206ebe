package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.tracker.content.FileName;
import dev.fileswarm.tracker.content.SearchWords;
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
        @Nullable String extension,
        @Nullable Long minSizeBytes,
        @Nullable Long maxSizeBytes) {
    /** The terms that a file of that name or extension has; none if no file can have it. */
    List<String> nameTerms() {
        if (name == null) return SearchWords.parse(extension);
        return name.length() > FileName.MAX_BYTES ? List.of() : FileName.words(name);
    }

    boolean allowsAnyName() {
        return name == null && extension == null;
    }

    boolean allowsName(String found) {
        return (name == null || name.equals(found)) && (extension == null || FileExtension.matches(extension, found));
    }

    boolean allowsSize(long bytes) {
        return (minSizeBytes == null || bytes >= minSizeBytes) && (maxSizeBytes == null || bytes <= maxSizeBytes);
    }
}
