package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.FileStatus;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.function.Consumer;

/** Reports the entries of a folder that a tree lacks, by merging the walk with the index, which have the same order. */
public final class ExtraEntries implements FolderWalk.Visitor {
    private final Iterator<TreeEntry> entries;
    private final PathFilter filter;
    private final Depth depth;
    private final Consumer<String> listener;

    /** The path last read from the index; the empty one sorts before all others. */
    private String indexed = "";

    /** What is reported of a folder that the tree lacks. */
    public enum Depth {
        FOLDER_ONLY,
        FILES_ONLY,
        EVERYTHING
    }

    private ExtraEntries(Iterable<TreeEntry> tree, PathFilter filter, Depth depth, Consumer<String> listener) {
        this.entries = tree.iterator();
        this.filter = filter;
        this.depth = depth;
        this.listener = listener;
    }

    /** Reports the paths that the filter selects, and that a push with these options would take. */
    public static void find(
            Iterable<TreeEntry> tree,
            Path folder,
            PathFilter filter,
            ScanOptions options,
            Depth depth,
            Consumer<String> listener)
            throws IOException, InterruptedException {
        Source source = Source.resolve(folder);
        if (source.isFolder()) FolderWalk.walk(source, options, null, new ExtraEntries(tree, filter, depth, listener));
    }

    @Override
    public boolean enters(String path) {
        return depth != Depth.FOLDER_ONLY || indexed.equals(path);
    }

    @Override
    public void entry(String path, Path location, FileStatus status) {
        while (TreePaths.compare(indexed, path) < 0 && entries.hasNext()) {
            indexed = entries.next().path();
        }
        if (!indexed.equals(path)) report(path, status.kind() == FileStatus.Kind.FOLDER);
    }

    @Override
    public void invalidName(String lossyPath, Path location) {
        report(lossyPath, /* isFolder= */ false);
    }

    @Override
    public void leftOut(String path, LeftOutReason reason) {
        // What a push would leave out is not extra.
    }

    private void report(String path, boolean isFolder) {
        if (filter.selects(path, isFolder) && !(isFolder && depth == Depth.FILES_ONLY)) listener.accept(path);
    }
}
