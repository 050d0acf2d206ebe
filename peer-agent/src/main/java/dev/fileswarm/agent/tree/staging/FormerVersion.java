package dev.fileswarm.agent.tree.staging;

import dev.fileswarm.agent.tree.BlockHashFile;
import dev.fileswarm.agent.tree.FileIdentityTable;
import dev.fileswarm.agent.tree.TreeIndex;

/** The record of the version that was downloaded to a target, which an update starts from. */
public record FormerVersion(TreeIndex index, BlockHashFile blockHashes, FileIdentityTable identities) {}
