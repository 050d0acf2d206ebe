package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.FileStatus;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.function.Consumer;

/** Reports the entries of a folder that a tree lacks, by merging the walk with the index, which have the same order. */
final class ExtraEntries implements FolderWalk.Visitor {
    private final Iterator<TreeEntry> entries;
    private final PathFilter filter;
    private final Consumer<Difference> differences;

    /** The path last read from the index; the empty one sorts before all others. */
    private String indexed = "";

    ExtraEntries(TreeIndex index, PathFilter filter, Consumer<Difference> differences) {
        this.entries = index.entries().iterator();
        this.filter = filter;
        this.differences = differences;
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
        if (filter.selects(path, isFolder)) differences.accept(new Difference(path, Difference.Kind.EXTRA));
    }
}
