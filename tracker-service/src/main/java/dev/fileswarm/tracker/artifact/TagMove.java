package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.signing.Payloads;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A signed move of a tag to the version {@code number}.
 *
 * @param parent the version that the tag has left, if the move was published with a change; otherwise null
 */
public record TagMove(
        String name,
        long number,
        long counter,
        Map<String, String> attributes,
        String signature,
        @Nullable Long parent) {
    public static final String LATEST = "latest";

    public TagMove {
        attributes = Objects.requireNonNullElse(attributes, Map.of());
    }

    public TagMove(String name, long number, long counter, Map<String, String> attributes, String signature) {
        this(name, number, counter, attributes, signature, null);
    }

    /** This move, in place of another to the same version. */
    TagMove continuing(TagMove former) {
        return new TagMove(name, number, counter, attributes, signature, former.parent);
    }

    /** Whether the tag follows a chain of changes since this move. */
    public boolean isChained() {
        return parent != null;
    }

    /** The version that a halt or a rollback returns to, if the move names one. */
    public Optional<Long> previous() {
        return Optional.ofNullable(attributes.get(MoveAttributes.PREVIOUS))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    public boolean isLatest() {
        return name.equals(LATEST);
    }

    byte[] payload(Payloads payloads, ArtifactId artifact, String tree) {
        return payloads.ofTagMove(artifact.owner(), artifact.name().value(), name, number, tree, counter, attributes);
    }
}
