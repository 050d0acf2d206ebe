package dev.fileswarm.agent.service.rollout;

import org.jspecify.annotations.NullMarked;

/**
 * Why subscribers may be unable to download a version.
 *
 * @param code a stable word for programs
 * @param hidesCopies whether it applies even if the tracker counts a complete copy
 */
@NullMarked
public record SourceProblem(String code, String why, String advice, boolean hidesCopies) {}
