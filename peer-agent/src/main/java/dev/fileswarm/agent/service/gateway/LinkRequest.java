package dev.fileswarm.agent.service.gateway;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a link is to open: an artifact or an offered file.
 *
 * @param artifact a reference, which a path inside the version may follow; null for a file
 * @param content the id of an offered file; null for an artifact
 * @param name the file's name in the link; null for a name that it is offered under
 * @param follow whether it opens whatever the tag has at each request
 */
@NullMarked
public record LinkRequest(
        @Nullable String artifact,
        @Nullable String content,
        @Nullable String name,
        long lifetimeSeconds,
        boolean follow) {
    public LinkRequest {
        if ((artifact == null) == (content == null))
            throw new IllegalArgumentException("either an artifact or a content is needed");
    }

    public static LinkRequest ofArtifact(String reference, long lifetimeSeconds) {
        return new LinkRequest(reference, null, null, lifetimeSeconds, /* follow= */ false);
    }

    public static LinkRequest ofFile(String content, @Nullable String name, long lifetimeSeconds) {
        return new LinkRequest(null, content, name, lifetimeSeconds, /* follow= */ false);
    }
}
