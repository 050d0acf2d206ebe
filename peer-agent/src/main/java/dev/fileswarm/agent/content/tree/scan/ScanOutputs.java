package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.cuts.CutListWriter;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is fed from one read of the source.
 *
 * @param fileRoots receives the root of each non-empty file's id, by file number
 */
record ScanOutputs(
        BlockHashFile blockHashes,
        BlockHashFile fileRoots,
        @Nullable CutListWriter cuts,
        @Nullable SnapshotWriter snapshot,
        ScanObserver observer,
        SecretSearch secrets) {}
