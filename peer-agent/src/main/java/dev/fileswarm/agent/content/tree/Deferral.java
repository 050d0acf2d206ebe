package dev.fileswarm.agent.content.tree;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The paths at which a folder lacks its version, because a program had the file open when a sync updated it. Immutable.
 *
 * <p>The folder's base keeps its former entries at these paths, so a later update still tells an edit from an outdated file. Until then,
 * the version's own files lie in the home as stand-ins, from which they are served and pushed.
 *
 * @param entries the {@link EntryText} of what the version has at each path. A folder is listed if the version drops it with such a file.
 */
public record Deferral(SortedMap<String, String> entries) {
    public static final Deferral NONE = new Deferral(new TreeMap<>());

    public Deferral {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>((Map<String, String>) entries));
    }

    @JsonIgnore
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public Set<String> paths() {
        return entries.keySet();
    }

    public boolean has(String path) {
        return entries.containsKey(path);
    }

    /** The version's file at a deferred path; null if the version has nothing there. */
    public TreeEntry.@Nullable File fileAt(String path) {
        return EntryText.parse(path, entries.getOrDefault(path, "")) instanceof TreeEntry.File file ? file : null;
    }
}
