package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns the entries of a tree into the rows that the page shows. */
@NullMarked
final class TreeListing {
    private TreeListing() {}

    /**
     * An entry of a folder.
     *
     * @param kind folder, file or link
     * @param size for a folder, the sum of all files below it
     * @param files for a folder, the number of all files below it
     */
    record Child(String name, String kind, long size, long files) {
        Child plus(Child below) {
            return new Child(name, kind, size + below.size, files + below.files);
        }
    }

    /**
     * A path that differs between two versions.
     *
     * @param kind added, changed or removed
     * @param previousSize null unless the path was changed
     */
    record Change(
            String path, String kind, long size, @Nullable Long previousSize, boolean isFile) {}

    /** Lists the entries directly in a folder, from all entries in index order. The empty path is the root. */
    static List<Child> children(Iterable<TreeEntry> entries, String folder) {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        Map<String, Child> children = new LinkedHashMap<>();
        for (TreeEntry entry : entries) {
            if (!entry.path().startsWith(prefix)) continue;
            int end = entry.path().indexOf('/', prefix.length());
            String name = entry.path()
                    .substring(prefix.length(), end < 0 ? entry.path().length() : end);
            children.merge(name, describe(name, entry), Child::plus); // a folder precedes its entries
        }
        return List.copyOf(children.values());
    }

    static List<Change> changes(Iterable<TreeDiff.Change> diff) {
        List<Change> changes = new ArrayList<>();
        for (TreeDiff.Change change : diff) {
            TreeEntry previous = change.previous();
            changes.add(new Change(
                    change.entry().path(),
                    change.kind().name().toLowerCase(Locale.ROOT),
                    sizeOf(change.entry()),
                    previous == null ? null : (Long) sizeOf(previous),
                    change.entry() instanceof TreeEntry.File));
        }
        return changes;
    }

    private static Child describe(String name, TreeEntry entry) {
        return switch (entry) {
            case TreeEntry.Folder _ -> new Child(name, "folder", 0, 0);
            case TreeEntry.File file -> new Child(name, "file", file.sizeBytes(), 1);
            case TreeEntry.Link _ -> new Child(name, "link", 0, 0);
        };
    }

    private static long sizeOf(TreeEntry entry) {
        return entry instanceof TreeEntry.File file ? file.sizeBytes() : 0;
    }
}
