package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A version of an artifact as the tracker reports it. The signature has not been checked.
 *
 * @param ownerKey the key that the tracker has on record for the owner; not signed
 * @param tree the tree id: {@code tree-} and the content id of the index
 * @param size the sum of the file sizes in bytes
 * @param attributes optional signed fields; empty for none
 * @param completeCopies online peers that hold the whole tree; not signed
 */
@NullMarked
public record SignedVersion(
        PeerName owner,
        PeerKey ownerKey,
        ArtifactName name,
        long number,
        TreeId tree,
        ContentId body,
        long size,
        long files,
        Instant time,
        String message,
        Map<String, String> attributes,
        String signature,
        int completeCopies) {
    private static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59.999Z");

    public SignedVersion {
        Required.field("owner", owner);
        Required.field("ownerKey", ownerKey);
        Required.field("name", name);
        Required.field("tree", tree);
        Required.field("body", body);
        Required.field("time", time);
        Required.field("message", message);
        Required.field("signature", signature);
        if (number < 1 || size < 0 || files < 0 || time.isBefore(Instant.EPOCH) || time.isAfter(MAX_TIME)) {
            throw new IllegalArgumentException("number, size, file count or time of a version is out of range");
        }
        attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
    }

    public SignedVersion withSignature(String newSignature) {
        return new SignedVersion(
                owner,
                ownerKey,
                name,
                number,
                tree,
                body,
                size,
                files,
                time,
                message,
                attributes,
                newSignature,
                completeCopies);
    }

    public SignedVersion withOwnerKey(PeerKey key) {
        return new SignedVersion(
                owner,
                key,
                name,
                number,
                tree,
                body,
                size,
                files,
                time,
                message,
                attributes,
                signature,
                completeCopies);
    }

    public SignedVersion withoutCopyCount() {
        return new SignedVersion(
                owner, ownerKey, name, number, tree, body, size, files, time, message, attributes, signature, 0);
    }
}
