package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;

/** Whether a version has a source, before a tag moves to it. */
public record Revival(ArtifactVersion version, Outcome outcome) {
    /** What was found or done. */
    public enum Outcome {
        HAS_SOURCE,
        REBUILT,
        UNAVAILABLE
    }
}
