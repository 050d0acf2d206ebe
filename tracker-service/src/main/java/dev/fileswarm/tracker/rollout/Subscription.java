package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.ArtifactId;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.shared.PeerName;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tag that a peer follows, on one artifact or on all of an owner's. Neither needs to exist.
 *
 * @param name null for all of the owner's artifacts
 */
record Subscription(PeerName owner, @Nullable String name, String tag) {
    private static final String ALL = "*";

    Subscription {
        if (name != null) ArtifactId.requireValidName(name);
        TagId.requireValidName(tag);
    }

    /** The inverse of {@link #text}. */
    static Subscription parse(String text) {
        String[] parts = text.split("[/:]", 3);
        return new Subscription(PeerName.of(parts[0]), parts[1].equals(ALL) ? null : parts[1], parts[2]);
    }

    /** The keys of the named and of the wildcard subscription that cover a tag. */
    static List<String> keysCovering(TagId id) {
        return List.of(id.key(), key(id.artifact().owner().key(), ALL, id.name()));
    }

    /** {@code owner/name:tag}, with the owner as the subscriber wrote it and {@code *} for all names. */
    String text() {
        return key(owner.text(), Objects.requireNonNullElse(name, ALL), tag);
    }

    /** Like {@link #text}, with the owner in lower case. */
    String key() {
        return key(owner.key(), Objects.requireNonNullElse(name, ALL), tag);
    }

    private static String key(String owner, String name, String tag) {
        return owner + "/" + name + ":" + tag;
    }
}
