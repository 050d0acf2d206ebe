package dev.fileswarm.agent.service.artifact;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A peer that may push to an artifact of another owner, or once could.
 *
 * @param key the key that the owner listed, in base64url
 * @param lastNumber the last version number that a removed writer may have signed; null for a current writer
 * @param lastCounter the same for tag counters
 */
@NullMarked
public record ArtifactWriter(
        String name,
        String key,
        @Nullable Long lastNumber,
        @Nullable Long lastCounter) {
    public boolean removed() {
        return lastNumber != null;
    }

    public boolean maySignVersion(long number) {
        return lastNumber == null || number <= lastNumber;
    }

    public boolean maySignMove(long counter) {
        return lastCounter == null || counter <= lastCounter;
    }
}
