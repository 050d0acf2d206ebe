package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Files inside pushed folders, as their publishers have listed them. Nothing is verified.
 *
 * @param next the cursor for more matches; null if there are none
 * @param unsearched how many folders the tracker could not look into
 */
@NullMarked
public record FoundPaths(List<Item> items, @Nullable String next, int unsearched) {
    /** A file of the artifact {@code owner/name}. */
    public record Item(String owner, String name, long version, String path, long size, boolean online) {
        public Item {
            Required.field("owner", owner);
            Required.field("name", name);
            Required.field("path", path);
        }
    }

    public FoundPaths {
        Required.field("items", items);
        items = List.copyOf(items);
    }
}
