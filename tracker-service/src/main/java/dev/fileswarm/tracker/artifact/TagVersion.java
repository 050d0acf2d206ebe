package dev.fileswarm.tracker.artifact;

/** A version that a tag points to, or may return to. */
public record TagVersion(CurrentTag tag, long number, String tree) {
    public ArtifactId artifact() {
        return tag.id().artifact();
    }
}
