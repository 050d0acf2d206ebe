package dev.fileswarm.agent.service.artifact;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A peer that may push to an artifact of another owner, or once could.
 *
 * @param key the key that the owner listed, in base64url
 * @param lastNumber the last version number that a removed writer may have signed; null for a current writer
 * @param lastCounter the same for tag counters
 * @param firstNumber the oldest version of a sync whose former files it may fetch from the members; null for all
 */
@NullMarked
public record ArtifactWriter(
        String name,
        String key,
        @Nullable Long lastNumber,
        @Nullable Long lastCounter,
        @Nullable Long firstNumber) {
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
