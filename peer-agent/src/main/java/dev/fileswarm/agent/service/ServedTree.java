package dev.fileswarm.agent.service;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.NullMarked;

/**
 * A copy of an artifact's version that this peer serves.
 *
 * @param reference such as {@code anna/model:v7}
 * @param origin pushed, snapshot or downloaded
 * @param isComplete false if only a part of the tree was downloaded
 * @param isFile whether the copy is a single file, and no folder
 */
@NullMarked
public record ServedTree(
        Reference reference, String origin, ContentId body, String path, boolean isComplete, boolean isFile) {
    public ArtifactId artifact() {
        return reference.artifact();
    }

    public long version() {
        return ((Reference.Version) reference.selector()).number();
    }
}
