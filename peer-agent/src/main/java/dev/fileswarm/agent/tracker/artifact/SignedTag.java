package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The last move of a tag as the tracker reports it. The signatures have not been checked.
 *
 * @param counter increases with every move
 * @param attributes optional signed fields; empty for none
 */
@NullMarked
public record SignedTag(
        String name, long counter, Map<String, String> attributes, String signature, SignedVersion version) {
    /** The attribute of a move that only repeats the one before it, with the owner's new key. */
    public static final String RENEWAL = "renewal";

    public SignedTag {
        Required.field("name", name);
        name = new Reference.Tag(name).name();
        Required.field("signature", signature);
        Required.field("version", version);
        attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
    }

    /** The version that is used instead of this move's while its rollout is halted. A rollback has none. */
    public Optional<Reference.Version> previous() {
        return previousIn(attributes);
    }

    public static Optional<Reference.Version> previousIn(Map<String, String> attributes) {
        // In a rollback, publishers before 0.5.0 sign the version that it leaves.
        if (attributes.containsKey(MoveAttributes.ROLLBACK)) return Optional.empty();
        return Optional.ofNullable(attributes.get(MoveAttributes.PREVIOUS))
                .filter(number -> number.matches("[1-9][0-9]{0,14}"))
                .map(number -> new Reference.Version(Long.parseLong(number)));
    }

    public SignedTag withSignature(String newSignature) {
        return new SignedTag(name, counter, attributes, newSignature, version);
    }
}
