package dev.fileswarm.agent.service.rollout;

import dev.fileswarm.agent.service.error.ErrorCode;
import org.jspecify.annotations.NullMarked;

/**
 * Why subscribers may be unable to download a version.
 *
 * @param code the text of an {@link ErrorCode}, which may be one of another release
 * @param hidesCopies whether it applies even if the tracker counts a complete copy
 */
@NullMarked
public record SourceProblem(String code, String why, String advice, boolean hidesCopies) {
    public static SourceProblem of(ErrorCode code, String why, String advice, boolean hidesCopies) {
        return new SourceProblem(code.text(), why, advice, hidesCopies);
    }
}
