package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ArtifactId;
import dev.fileswarm.tracker.artifact.TagId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tag that a peer follows, on one artifact or on all of an owner's. Neither needs to exist.
 *
 * @param name null for all of the owner's artifacts
 * @param tag {@link #ALL} for an archive of all tags
 */
record Subscription(PeerName owner, @Nullable String name, String tag) {
    static final String ALL = "*";

    Subscription {
        if (name != null) ArtifactId.requireValidName(name);
        if (!tag.equals(ALL)) TagId.requireValidName(tag);
    }

    /** The inverse of {@link #text}. */
    static Subscription parse(String text) {
        String[] parts = text.split("[/:]", 3);
        return new Subscription(new PeerName(parts[0]), parts[1].equals(ALL) ? null : parts[1], parts[2]);
    }

    /** The keys of the named and of the wildcard subscription that cover a tag. */
    static List<String> keysCovering(TagId id) {
        return List.of(id.key(), key(id.artifact().owner().lowerCase(), ALL, id.name()));
    }

    /** Like {@link #keysCovering}, with the keys of archives of all tags. */
    static List<String> archiveKeysCovering(TagId id) {
        String owner = id.artifact().owner().lowerCase();
        return Stream.concat(
                        keysCovering(id).stream(),
                        Stream.of(key(owner, id.artifact().name(), ALL), key(owner, ALL, ALL)))
                .toList();
    }

    /** {@code owner/name:tag}, with the owner as the subscriber wrote it and {@code *} for all names. */
    String text() {
        return key(owner.value(), Objects.requireNonNullElse(name, ALL), tag);
    }

    /** Like {@link #text}, with the owner in lower case. */
    String key() {
        return key(owner.lowerCase(), Objects.requireNonNullElse(name, ALL), tag);
    }

    private static String key(String owner, String name, String tag) {
        return owner + "/" + name + ":" + tag;
    }
}
