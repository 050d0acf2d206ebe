package dev.fileswarm.agent.service.offer;

import java.util.List;

/**
 * Files to offer.
 *
 * @param paths absolute paths of files and folders
 * @param chunks exactly so many chunks; null for the standard layout
 * @param chunkSize bytes a chunk; null for the standard layout
 * @param sha1 whether to state the SHA-1 that older tools know
 * @param watch whether to go on watching the folders among the paths
 * @param allowed what the review lets through
 */
public record OfferRequest(
        List<String> paths, Integer chunks, Long chunkSize, boolean sha1, boolean watch, List<String> allowed) {
    public OfferRequest {
        if (paths == null) throw new IllegalArgumentException("paths are needed");
        paths = List.copyOf(paths);
        allowed = allowed == null ? List.of() : List.copyOf(allowed);
    }

    public OfferRequest(List<String> paths, Integer chunks, Long chunkSize, boolean sha1, boolean watch) {
        this(paths, chunks, chunkSize, sha1, watch, List.of());
    }

    public OfferRequest allowing(List<String> words) {
        return new OfferRequest(paths, chunks, chunkSize, sha1, watch, words);
    }
}
