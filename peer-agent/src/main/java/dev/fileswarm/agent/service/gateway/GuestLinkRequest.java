package dev.fileswarm.agent.service.gateway;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a link is to open: an artifact, an offered file, or a folder for uploads.
 *
 * @param artifact a reference, which a path inside the version may follow; null for a file
 * @param content the id of an offered file; null for an artifact
 * @param name the file's name in the link; null for a name that it is offered under
 * @param follow whether it opens whatever the tag has at each request
 */
@NullMarked
public record GuestLinkRequest(
        @Nullable String artifact,
        @Nullable String content,
        @Nullable String name,
        long lifetimeSeconds,
        boolean follow,
        @Nullable Upload upload) {
    /**
     * A folder of this machine that takes files.
     *
     * @param offer whether they may be published
     */
    public record Upload(String folder, long maxBytes, long maxFiles, boolean offer) {
        public Upload {
            Objects.requireNonNull(folder);
        }
    }

    public GuestLinkRequest {
        if (Stream.of(artifact, content, upload).filter(Objects::nonNull).count() != 1)
            throw new IllegalArgumentException("one artifact, content or folder is needed");
    }

    public static GuestLinkRequest ofArtifact(String reference, long lifetimeSeconds) {
        return new GuestLinkRequest(reference, null, null, lifetimeSeconds, /* follow= */ false, null);
    }
}
