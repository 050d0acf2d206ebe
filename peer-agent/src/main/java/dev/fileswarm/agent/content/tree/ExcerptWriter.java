package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.protocol.content.Digest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;

/** Writes an index of some entries, which come in index order, and of the folders above them. Not thread-safe. */
public final class ExcerptWriter implements Closeable {
    private final IndexWriter index;
    private TreeEntry last = new TreeEntry.Folder("");
    private int fileCount;

    public ExcerptWriter(Path file, boolean isSingleFile) throws IOException {
        this.index = new IndexWriter(file, isSingleFile);
    }

    /** Skips an entry whose folder has become a file. Returns the number of a file that was added. */
    public OptionalInt add(TreeEntry entry) throws IOException {
        if (!(last instanceof TreeEntry.Folder) && TreePaths.isBelow(entry.path(), last.path()))
            return OptionalInt.empty();
        String parent = TreePaths.parent(entry.path());
        if (TreePaths.compare(last.path(), parent) < 0) add(new TreeEntry.Folder(parent));
        index.add(entry);
        last = entry;
        return entry instanceof TreeEntry.File ? OptionalInt.of(fileCount++) : OptionalInt.empty();
    }

    /** For an index that describes no body, unless it is that of a single file. */
    public void finish() throws IOException {
        finish(
                fileCount == 1 && last instanceof TreeEntry.File only
                        ? only.content().root()
                        : MerkleTree.emptyRoot());
    }

    public void finish(Digest bodyRoot) throws IOException {
        index.finish(index.bodySizeBytes() == 0 ? MerkleTree.emptyRoot() : bodyRoot);
    }

    @Override
    public void close() throws IOException {
        index.close();
    }
}
