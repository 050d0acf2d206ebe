package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.time.Instant;
import java.util.Map;

/**
 * The fields of a version that its publisher chooses.
 *
 * @param size the sum of the file sizes in bytes
 * @param message empty for none
 * @param attributes optional signed fields; an existing version is reused only if it has them, hints aside
 */
public record VersionDraft(
        TreeId tree, ContentId body, long size, long files, String message, Map<String, String> attributes) {

    /** The unsigned version that follows the tracker's last number. */
    SignedVersion numberedAfter(long lastNumber, WriteAccess artifact, VersionHistory history, Instant now) {
        // The local history counts too: a tracker restored from a backup has forgotten the newest numbers.
        long known = history.highestNumber(artifact.owner(), artifact.ownerKey(), artifact.name());
        return new SignedVersion(
                artifact.owner(),
                artifact.ownerKey(),
                artifact.name(),
                Math.max(lastNumber, known) + 1,
                tree,
                body,
                size,
                files,
                now,
                message,
                artifact.attributed(attributes),
                "",
                0);
    }

    boolean matches(SignedVersion version) {
        return version.tree().equals(tree)
                && attributes.entrySet().stream()
                        .filter(attribute -> !TreeRequest.HINT_ATTRIBUTES.contains(attribute.getKey()))
                        .allMatch(version.attributes().entrySet()::contains);
    }
}
