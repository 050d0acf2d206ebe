package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.service.ArtifactVersion;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An assignment whose signatures have been verified.
 *
 * @param counter with {@code attempt}, identifies the try; a failure holds until one of them changes
 * @param fallback the signed previous version while the rollout is halted or paused; otherwise null
 */
record Goal(
        ArtifactVersion version,
        long counter,
        int attempt,
        boolean maySwitch,
        boolean isHalted,
        @Nullable ArtifactVersion fallback) {

    boolean isSameTry(Goal other) {
        return counter == other.counter && attempt == other.attempt;
    }

    /** Whether the version should be downloaded now. */
    boolean needs(ArtifactVersion candidate) {
        return isSame(fallback, candidate) || (!isHalted && isSame(version, candidate));
    }

    private static boolean isSame(@Nullable ArtifactVersion needed, ArtifactVersion candidate) {
        return needed != null
                && needed.number() == candidate.number()
                && needed.tree().equals(candidate.tree());
    }

    /** The versions that retention must leave alone. */
    Set<Long> versionNumbers() {
        return fallback == null ? Set.of(version.number()) : Set.copyOf(List.of(version.number(), fallback.number()));
    }
}
