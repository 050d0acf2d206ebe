package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * The artifact that a push adds to, the tag that it moves, and how subscribers follow the move.
 *
 * @param owner null for this peer
 */
@NullMarked
public record PushTarget(
        @JsonSerialize(using = ToStringSerializer.class) @Nullable
        PeerName owner,

        ArtifactName name,
        Reference.Tag tag,
        Strategy strategy) {
    /**
     * Parses {@code [OWNER/]NAME[:TAG]}. Without a tag it means {@code latest}.
     *
     * @throws IllegalArgumentException naming the part that is invalid
     */
    public static PushTarget parse(String text) {
        Reference reference = Reference.parse(text);
        Reference.Tag tag = new Reference.Tag(reference.selector().toString());
        return new PushTarget(reference.owner(), reference.name(), tag, Strategy.NONE);
    }

    public PushTarget withStrategy(Strategy newStrategy) {
        return new PushTarget(owner, name, tag, newStrategy);
    }

    public Reference reference() {
        return new Reference(owner, name, tag);
    }

    public Reference artifact() {
        return new Reference(owner, name, Reference.Tag.LATEST);
    }
}
