package dev.fileswarm.agent.service.gateway;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a signed link is to grant: an artifact or an offered file.
 *
 * @param artifact a reference, which a path inside the version may follow; null for a file
 * @param content the id of an offered file; null for an artifact
 * @param name the file's name in the link; null for a name that it is offered under
 */
@NullMarked
public record LinkRequest(
        @Nullable String artifact,
        @Nullable String content,
        @Nullable String name,
        long lifetimeSeconds) {
    public LinkRequest {
        if ((artifact == null) == (content == null))
            throw new IllegalArgumentException("either an artifact or a content is needed");
    }

    public static LinkRequest ofArtifact(String reference, long lifetimeSeconds) {
        return new LinkRequest(reference, null, null, lifetimeSeconds);
    }

    public static LinkRequest ofFile(String content, @Nullable String name, long lifetimeSeconds) {
        return new LinkRequest(null, content, name, lifetimeSeconds);
    }
}
