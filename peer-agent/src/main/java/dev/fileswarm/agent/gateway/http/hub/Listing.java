package dev.fileswarm.agent.gateway.http.hub;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.OpenTree;
import dev.fileswarm.agent.gateway.hub.OmittedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The files and folders of a revision as the hub would list them, read from the index a page at a time. */
final class Listing {
    /** Clients require an oid for a folder too, but do not use it. */
    private static final String FOLDER_OID = "0".repeat(40);

    private final Function<String, Optional<String>> ceilingInTree;
    private final Function<String, Optional<Entry>> describeInTree;
    private final NavigableMap<String, Entry> omitted;

    /** One element of the hub's JSON. */
    record Entry(String type, String oid, long size, String path) {
        private static final String FILE = "file";

        static Entry file(String path, long size, String oid) {
            return new Entry(FILE, oid, size, path);
        }

        static Entry folder(String path) {
            return new Entry("directory", FOLDER_OID, 0, path);
        }

        boolean describesFile() {
            return type.equals(FILE);
        }
    }

    /** Lists a tree together with entries that it lacks, which come from {@link #entriesOf}. */
    Listing(OpenTree tree, Revision revision, NavigableMap<String, Entry> omitted) {
        this.ceilingInTree = key -> tree.index().ceiling(key).map(TreeEntry::path);
        this.describeInTree = path -> describe(tree, revision, path);
        this.omitted = omitted;
    }

    /** Lists entries without a tree. */
    Listing(NavigableMap<String, Entry> entries) {
        this.ceilingInTree = _ -> Optional.empty();
        this.describeInTree = _ -> Optional.empty();
        this.omitted = entries;
    }

    /** The files and the folders above them, in index order. */
    static NavigableMap<String, Entry> entriesOf(List<OmittedFiles.Entry> files) {
        NavigableMap<String, Entry> entries = new TreeMap<>(TreePaths::compare);
        for (OmittedFiles.Entry file : files) {
            entries.put(file.path(), Entry.file(file.path(), file.size(), file.oid()));
            for (String above = TreePaths.parent(file.path()); !above.isEmpty(); above = TreePaths.parent(above)) {
                entries.computeIfAbsent(above, Entry::folder);
            }
        }
        return entries;
    }

    /** The file at a path, or the one that a link there leads to. */
    static Optional<TreeEntry.File> file(OpenTree tree, Revision revision, String path) {
        if (revision.isPartial() && path.equals(OmittedFiles.PATH)) return Optional.empty();
        return tree.follow(path).filter(TreeEntry.File.class::isInstance).map(TreeEntry.File.class::cast);
    }

    boolean hasFolder(String path) {
        return path.isEmpty() || describe(path).equals(Optional.of(Entry.folder(path)));
    }

    /**
     * Lists the entries below a folder in index order. Links to anything but a file of the tree are left out.
     *
     * @param after the last path of the previous page; the folder itself for the first page
     */
    List<Entry> page(String folder, boolean isRecursive, String after, int limit) {
        List<Entry> page = new ArrayList<>();
        String path = after;
        while (page.size() < limit) {
            // "/" sorts before every other character, so NUL is the first key after everything below a path.
            boolean descends = isRecursive || path.equals(folder);
            path = ceiling(path + (descends ? "/" : "\0")).orElse(null);
            if (path == null || !(folder.isEmpty() || TreePaths.isBelow(path, folder))) break;
            describe(path).ifPresent(page::add);
        }
        return page;
    }

    private Optional<String> ceiling(String key) {
        Optional<String> present = ceilingInTree.apply(key);
        Map.Entry<String, Entry> absent = omitted.ceilingEntry(key);
        if (absent == null) return present;
        return present.filter(path -> TreePaths.compare(path, absent.getKey()) < 0)
                .or(() -> Optional.of(absent.getKey()));
    }

    Optional<Entry> describe(String path) {
        return Optional.ofNullable(omitted.get(path)).or(() -> describeInTree.apply(path));
    }

    private static Optional<Entry> describe(OpenTree tree, Revision revision, String path) {
        if (tree.index().find(path).orElse(null) instanceof TreeEntry.Folder) return Optional.of(Entry.folder(path));
        return file(tree, revision, path)
                .map(file ->
                        Entry.file(path, file.sizeBytes(), file.content().root().toString()));
    }
}
