package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;

/** A version that this machine has pushed or received, and whether it can restore all of it. See {@link PathRevision} for the flags. */
public record HeldVersion(ArtifactVersion version, boolean restorable, boolean inFolderOnly) {}
