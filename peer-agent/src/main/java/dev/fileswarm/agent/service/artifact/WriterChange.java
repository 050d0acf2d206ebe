package dev.fileswarm.agent.service.artifact;

import org.jspecify.annotations.NullMarked;

/**
 * The result of adding or removing a writer.
 *
 * @param changed false if the list already said so
 */
@NullMarked
public record WriterChange(ArtifactWriter writer, boolean changed) {}
