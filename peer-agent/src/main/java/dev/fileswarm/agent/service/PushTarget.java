package dev.fileswarm.agent.service;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.Reference;
import org.jspecify.annotations.NullMarked;

/** The artifact that a push adds to, and the tag that it moves. */
@NullMarked
public record PushTarget(ArtifactName name, Reference.Tag tag) {
    /**
     * Parses {@code NAME[:TAG]}. Without a tag it means {@code latest}.
     *
     * @throws IllegalArgumentException naming the part that is invalid
     */
    public static PushTarget parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) return new PushTarget(new ArtifactName(text), Reference.Tag.LATEST);
        return new PushTarget(new ArtifactName(text.substring(0, colon)), new Reference.Tag(text.substring(colon + 1)));
    }
}
