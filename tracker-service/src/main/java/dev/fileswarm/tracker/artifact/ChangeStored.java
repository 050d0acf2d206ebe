package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import org.jspecify.annotations.NullMarked;

/**
 * A small change has just moved its tag. This has all that a member of a sync would otherwise have to ask for.
 *
 * @param change in base64url
 */
@NullMarked
public record ChangeStored(ArtifactId artifact, Audience audience, PeerName author, TagView tag, String change) {}
