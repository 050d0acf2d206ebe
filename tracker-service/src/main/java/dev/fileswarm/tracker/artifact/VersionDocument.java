package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Payloads;
import dev.fileswarm.tracker.peer.Membership;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * One signed version.
 * A tombstone has neither body nor tag, and its time is that of the removal.
 *
 * @param id see {@link ArtifactIds#versionKey}; its uniqueness decides between concurrent publishers
 * @param member the owner's {@link Membership}; {@link ArtifactDocument#NOBODY} in a tombstone
 * @param size the sum of the file sizes in bytes
 * @param tag the tag move that was published with the version, so that any tracker can complete the publish
 * @param change null if the version has a body
 */
@Document(VersionStore.VERSIONS)
record VersionDocument(
        @Id String id,
        String member,
        long number,
        String tree,
        String body,
        long size,
        long files,
        Instant time,
        String message,
        Map<String, String> attributes,
        String signature,
        TagMove tag,
        @Nullable StoredChange change) {
    VersionDocument {
        attributes = Objects.requireNonNullElse(attributes, Map.of());
    }

    /** The contents that make up a complete copy. Nobody needs to hold an empty body, and a change has no index. */
    List<ContentId> contents() {
        ContentId bodyId = ContentId.parse(body);
        if (change != null) return List.of(bodyId);
        ContentId index = TreeId.parse(tree).index();
        return bodyId.sizeBytes() == 0 ? List.of(index) : List.of(index, bodyId);
    }

    /** Returns 0 if the version has a body. */
    long changeBytes() {
        return change == null ? 0 : TreeId.parse(tree).content().sizeBytes();
    }

    byte[] payload(Payloads payloads, ArtifactId artifact) {
        return payloads.ofVersion(
                artifact.owner(), artifact.name().value(), number, tree, body, size, files, time, message, attributes);
    }
}
