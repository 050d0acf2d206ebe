package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.model.Reference;
import java.util.Map;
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
    public SignedTag {
        Required.field("name", name);
        name = new Reference.Tag(name).name();
        Required.field("signature", signature);
        Required.field("version", version);
        attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
    }

    public SignedTag withSignature(String newSignature) {
        return new SignedTag(name, counter, attributes, newSignature, version);
    }
}
