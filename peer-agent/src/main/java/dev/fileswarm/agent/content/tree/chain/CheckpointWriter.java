package dev.fileswarm.agent.content.tree.chain;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.tree.IndexWriter;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/** Writes entries, which come in index order, as an index that describes no body. Equal entries give equal bytes. Not thread-safe. */
public final class CheckpointWriter implements Closeable {
    private final IndexWriter index;
    private final LongStream.Builder times = LongStream.builder();

    public CheckpointWriter(Path file) throws IOException {
        this.index = new IndexWriter(file, /* isSingleFile= */ false);
    }

    public void add(String path, PathEntry entry) throws IOException {
        switch (entry) {
            case PathEntry.Folder _ -> index.addFolder(path);
            case PathEntry.Link link -> index.addLink(path, link.target());
            case PathEntry.File file -> {
                index.addFile(
                        path,
                        file.isExecutable(),
                        file.content().sizeBytes(),
                        file.content().root());
                times.add(file.modifiedNanos());
            }
        }
    }

    /** Completes the index, and returns its annex. */
    public Annex finish(List<Annex.Mark> versions) throws IOException {
        index.finish(MerkleTree.emptyRoot());
        return new Annex(versions, times.build().toArray());
    }

    @Override
    public void close() throws IOException {
        index.close();
    }
}
