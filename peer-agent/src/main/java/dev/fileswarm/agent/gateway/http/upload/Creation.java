package dev.fileswarm.agent.gateway.http.upload;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;

/**
 * How a tus client has created an upload. It is stored with the upload, and then with its receipt.
 *
 * @param instance tells the upload from a discarded one that had the same key
 * @param metadata the header {@code Upload-Metadata} for answers to HEAD, or empty
 */
record Creation(String instance, String metadata) {
    /** Keeps the headers of an answer within the 4 KiB that nginx accepts from a server by default. */
    private static final int MAX_METADATA_CHARS = 3 << 10;

    /** Keeps only the file's name of metadata that is too long. */
    static Creation of(String metadata, GuestPath path) {
        return new Creation(
                UUID.randomUUID().toString(), metadata.length() > MAX_METADATA_CHARS ? naming(path) : metadata);
    }

    /** Stands in for what release 0.8 did not store. */
    static Creation ofEarlierRelease(String key, GuestPath path) {
        return new Creation(key, naming(path));
    }

    private static String naming(GuestPath path) {
        return "filename " + Base64.getEncoder().encodeToString(path.text().getBytes(StandardCharsets.UTF_8));
    }
}
