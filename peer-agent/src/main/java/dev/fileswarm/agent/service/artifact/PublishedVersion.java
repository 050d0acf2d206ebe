package dev.fileswarm.agent.service.artifact;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of publishing a tree.
 *
 * @param created false if an existing version has the same tree, so that none was added
 * @param moved false if the tag already pointed to the version
 * @param counter the counter of the tag's move, which identifies its rollout
 * @param superseded see {@link TagChange#superseded}
 */
@NullMarked
public record PublishedVersion(
        ArtifactVersion version,
        boolean created,
        boolean moved,
        long counter,
        @Nullable Long superseded) {}
