package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.artifact.TagVersion;
import dev.fileswarm.tracker.gateway.Gateway;
import org.jspecify.annotations.Nullable;

/**
 * The version that {@code get OWNER/NAME} fetches, as one caller sees it.
 *
 * @param online whether the owner is online
 * @param source null if the tracker does not know the files, or hides them from this caller
 */
record SharedFolder(
        ArtifactId artifact,
        long version,
        boolean online,
        boolean isPrivate,
        @Nullable Source source) {
    static final String GATEWAY_URL =
            "Where the gateway serves it. Absent without a gateway, and for a private artifact.";

    /**
     * The origin of a folder's index.
     *
     * @param listing that of the version or of its checkpoint; null for a change that has to start from an earlier one
     */
    record Source(TagVersion version, ListingStore.@Nullable Head listing) {}

    /** Null for a private artifact, which a gateway hides by default. */
    @Nullable
    String urlAt(Gateway gateway, String path) {
        return isPrivate
                ? null
                : gateway.urlOf(artifact.owner(), artifact.name().value(), version, path)
                        .orElse(null);
    }
}
