package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.io.IOException;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Merges a listing with {@link ScanOptions#carried}, so that a folder comes back unchanged from a disk without modes and links. A file keeps
 * the executable bit of its path. A link stays while its folder is listed, and nothing else has its path. Not thread-safe.
 */
final class CarriedEntries {
    /** Takes a link that the listing lacks. */
    interface Links {
        void add(TreeEntry.Link link) throws IOException;
    }

    private final Iterator<TreeEntry> entries;
    private final Links links;
    private @Nullable TreeEntry upcoming;

    /** The last listed folder, or the folder of the last listed entry. */
    private String folder = "";

    CarriedEntries(Iterable<TreeEntry> base, Links links) {
        this.entries = base.iterator();
        this.links = links;
        advance();
    }

    /** Adds the links that come before the next listed entry, and returns whether the base has an executable file at its path. */
    boolean reach(String path, boolean isFolder) throws IOException {
        if (upcoming == null) return false;
        while (upcoming != null && TreePaths.compare(upcoming.path(), path) < 0) pass(upcoming);
        folder = isFolder ? path : TreePaths.parent(path);
        if (upcoming == null || !upcoming.path().equals(path)) return false;
        boolean isExecutable = upcoming instanceof TreeEntry.File file && file.isExecutable();
        advance();
        return isExecutable;
    }

    /** Adds the links after the last listed entry. */
    void finish() throws IOException {
        while (upcoming != null) pass(upcoming);
    }

    private void pass(TreeEntry missing) throws IOException {
        if (missing instanceof TreeEntry.Link link && TreePaths.isWithin(folder, TreePaths.parent(link.path())))
            links.add(link);
        advance();
    }

    private void advance() {
        upcoming = entries.hasNext() ? entries.next() : null;
    }
}
