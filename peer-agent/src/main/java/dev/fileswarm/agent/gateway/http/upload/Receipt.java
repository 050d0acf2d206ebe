package dev.fileswarm.agent.gateway.http.upload;

import org.jspecify.annotations.Nullable;

/**
 * The record of a finished upload.
 *
 * @param details null unless the file came by tus, and in the receipts of release 0.8
 */
record Receipt(long length, @Nullable Details details) {
    /**
     * What a tus client may still ask about.
     *
     * @param storedPath relative to the link's folder
     */
    record Details(Creation creation, String storedPath) {}
}
