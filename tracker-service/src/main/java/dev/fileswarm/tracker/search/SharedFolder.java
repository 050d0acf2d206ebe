package dev.fileswarm.tracker.search;

import dev.fileswarm.tracker.artifact.ArtifactId;
import org.jspecify.annotations.Nullable;

/**
 * The version that {@code get OWNER/NAME} fetches, as one caller sees it.
 *
 * @param online whether the owner is online
 * @param listing null if there is none for this caller
 */
record SharedFolder(ArtifactId artifact, long version, boolean online, ListingStore.@Nullable Head listing) {
    String key() {
        return artifact.owner().lowerCase() + "/" + artifact.name();
    }
}
