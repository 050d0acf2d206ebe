package dev.fileswarm.agent.base.layout;

import java.nio.file.Path;

/** The files and folders in a home's {@link HomeFile#STORE}. */
public enum StoreFile {
    CATALOGUE("catalogue.mv"),
    PUBLIC_TREES("trees"),
    PRIVATE_TREES("private-trees"),
    WORKING_COPIES("working-copies"),
    /** The paths that the user has allowed a review to let through. */
    ALLOWED("allowed"),
    /** The journals of updates that are replacing files. */
    DISPLACED("displaced"),
    WATCHES("watches"),
    SYNCS("syncs"),
    HISTORY("history"),
    ORIGINALS("originals"),
    LINKS("links"),
    WITHDRAWN("withdrawn"),
    INDEXES("indexes"),
    STREAMS("streams"),
    PRIVATE_STREAMS("private-streams.json"),
    GATEWAY("gateway"),
    MOUNTS("mounts"),
    MOUNT_CACHE("mount-cache"),
    BUCKET_CACHE("bucket-cache"),
    TRANSIT("transit");

    private final String path;

    StoreFile(String path) {
        this.path = path;
    }

    public Path in(Path storeFolder) {
        return storeFolder.resolve(path);
    }
}
