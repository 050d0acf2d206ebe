package dev.fileswarm.protocol.listing;

/** A regular file of a version. Its path has {@code /} between names. */
public record ListedFile(String path, long sizeBytes) {
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Empty at the top. */
    public String folder() {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }
}
