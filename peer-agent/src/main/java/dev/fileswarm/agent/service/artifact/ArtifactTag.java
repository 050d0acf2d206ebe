package dev.fileswarm.agent.service.artifact;

import org.jspecify.annotations.NullMarked;

/** A tag, and the number of the version that it points to. */
@NullMarked
public record ArtifactTag(String name, long version) {}
