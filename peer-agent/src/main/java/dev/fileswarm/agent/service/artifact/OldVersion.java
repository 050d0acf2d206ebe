package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A version that is not among an artifact's newest.
 *
 * @param size the sum of its file sizes in bytes
 * @param neededFor why it has to stay, such as {@code tagged stable}; null if it can be removed
 */
@NullMarked
public record OldVersion(
        Reference reference,
        long number,
        long size,
        @Nullable String neededFor) {
    public static final String ONLY_COPY = "its only copy";
}
