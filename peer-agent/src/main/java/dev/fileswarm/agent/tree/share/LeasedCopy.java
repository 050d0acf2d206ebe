package dev.fileswarm.agent.tree.share;

import dev.fileswarm.agent.tree.TreeEntry;
import dev.fileswarm.agent.tree.TreeIndex;
import dev.fileswarm.agent.tree.reuse.HeldTree;
import dev.fileswarm.agent.tree.staging.FormerVersion;
import java.nio.file.Path;
import java.util.Optional;

/** A served copy of a tree, kept open while a download draws on it. Thread-safe. */
public final class LeasedCopy implements HeldTree {
    private final TreeCopy record;
    private final CopyHandle.Lease lease;

    LeasedCopy(TreeCopy record, CopyHandle.Lease lease) {
        this.record = record;
        this.lease = lease;
    }

    public TreeCopy record() {
        return record;
    }

    public FormerVersion asFormerVersion() {
        return lease.copy().asFormerVersion();
    }

    @Override
    public TreeIndex index() {
        return lease.copy().index();
    }

    @Override
    public Optional<Path> findUnchanged(TreeEntry.File file) {
        return lease.copy().findUnchanged(file);
    }

    @Override
    public void close() {
        lease.close();
    }
}
