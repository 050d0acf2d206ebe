package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import org.jspecify.annotations.Nullable;

/**
 * A version that a tag points to, or may return to.
 *
 * @param checkpoint the tree id of the index of a change's checkpoint; null if the version has a body
 */
public record TagVersion(
        CurrentTag tag, long number, String tree, @Nullable String checkpoint) {
    public boolean isChange() {
        return checkpoint != null;
    }

    /** The tree whose whole index a reader of this version starts from. */
    public String baseTree() {
        return checkpoint == null ? tree : checkpoint;
    }

    public ArtifactId artifact() {
        return tag.id().artifact();
    }
}
