package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.peer.delta.BaseContent;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.swarm.tree.reuse.HeldTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** A served copy of a tree, kept open while a download draws on it. Thread-safe. */
public final class LeasedCopy implements HeldTree, AutoCloseable {
    private final SharedTree tree;
    private final ServedFilesHandle.Lease lease;

    LeasedCopy(SharedTree tree) throws IOException {
        this.tree = tree;
        this.lease = tree.open();
    }

    public ServedCopy record() {
        return tree.copy();
    }

    /** The index, and then the cut list if this copy has one. */
    public List<MetadataSource> metadata() throws IOException {
        Path index = indexFile();
        return record().hasBody()
                ? tree.metadata()
                : List.of(new MetadataSource(new StreamHasher().hash(index), index));
    }

    public Path indexFile() {
        return tree.folder().metadata().index();
    }

    public BaseContent bodyAsBase() {
        return tree.asBase();
    }

    public BaseContent indexAsBase() {
        return tree.metadata().getFirst().asBase();
    }

    public Optional<BaseContent> cutListAsBase() {
        return tree.cutList().map(MetadataSource::asBase);
    }

    /** The files of a whole copy. The result is closed with this lease. */
    public BaseFiles files() {
        return lease.files().asBase();
    }

    @Override
    public Optional<Path> cutList() {
        return tree.cutList().map(MetadataSource::file);
    }

    @Override
    public TreeIndex index() {
        return lease.files().index();
    }

    @Override
    public Optional<Path> findUnchanged(TreeEntry.File file) {
        return lease.files().findUnchanged(file);
    }

    public boolean hasAllLargeFiles() {
        return StreamSupport.stream(index().largeFiles().spliterator(), false)
                .allMatch(file -> findUnchanged(file).isPresent());
    }

    /** Whether a file that has this identity now is unchanged. */
    public boolean isRecorded(TreeEntry.File file, FileIdentity identity) throws IOException {
        return lease.files().isRecorded(file, identity);
    }

    @Override
    public void close() {
        lease.close();
    }
}
