package dev.fileswarm.agent.service.artifact;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The version that a reference names, verified against the owner's pinned key.
 *
 * @param cached true if the tracker was unreachable and this is the last verified answer, which may be outdated
 * @param halted the number of the tag's own version if its rollout is halted, so that {@code version} is the previous one
 * @param unreleased the number of the tag's own version if it was passed over because it is not released
 */
@NullMarked
public record ResolvedVersion(
        ArtifactVersion version,
        boolean cached,
        @Nullable Long halted,
        @Nullable Long unreleased) {
    public ResolvedVersion(ArtifactVersion version, boolean cached) {
        this(version, cached, null, null);
    }
}
