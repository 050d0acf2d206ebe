package dev.fileswarm.agent.service;

import org.jspecify.annotations.NullMarked;

/**
 * A copy of an artifact's version that this peer serves.
 *
 * @param reference such as {@code anna/model:v7}
 * @param origin pushed, snapshot or downloaded
 * @param isComplete false if only a part of the tree was downloaded
 */
@NullMarked
public record ServedTree(String reference, String origin, String body, String path, boolean isComplete) {
    public String artifact() {
        return reference.substring(0, reference.lastIndexOf(":v"));
    }

    public long version() {
        return Long.parseLong(reference.substring(reference.lastIndexOf(":v") + 2));
    }
}
