package dev.fileswarm.agent.service.artifact;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of pointing a tag at a version.
 *
 * @param previous the number of the version that the tag pointed to before; null for a new tag
 * @param moved false if the tag already pointed to the version
 * @param counter the counter of the tag's move, which identifies its rollout
 * @param superseded the version whose rollout this move ended before its release; null for none, and in a rollback
 */
@NullMarked
public record TagChange(
        ArtifactVersion version,
        @Nullable Long previous,
        boolean moved,
        long counter,
        @Nullable Long superseded) {
    /** The warning about a superseded rollout, if there is one. */
    public static Optional<String> warningAbout(@Nullable Long superseded) {
        return Optional.ofNullable(superseded)
                .map(number -> "this supersedes the rollout of v" + number + ", which was not released");
    }
}
