package dev.fileswarm.agent.service;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of pointing a tag at a version.
 *
 * @param previous the number of the version that the tag pointed to before; null for a new tag
 * @param moved false if the tag already pointed to the version
 * @param counter the counter of the tag's move, which identifies its rollout
 */
@NullMarked
public record TagChange(ArtifactVersion version, @Nullable Long previous, boolean moved, long counter) {}
