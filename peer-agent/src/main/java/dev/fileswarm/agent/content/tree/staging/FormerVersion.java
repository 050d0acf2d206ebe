package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.util.function.Predicate;

/**
 * The record of the version that was downloaded to a target, which an update starts from.
 *
 * @param isAccurate holds for the entries where any difference on disk must be the user's doing, and not another download's
 */
public record FormerVersion(
        TreeIndex index, BlockHashFile blockHashes, FileIdentityTable identities, Predicate<TreeEntry> isAccurate) {}
