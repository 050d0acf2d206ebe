package dev.fileswarm.protocol.chain;

import org.jspecify.annotations.Nullable;

/**
 * What a change does to one path. An entry is null where the path is absent.
 *
 * @param movedFrom the path that the new entry had before; null unless it was moved
 */
public record Edit(
        String path,
        @Nullable PathEntry former,
        @Nullable PathEntry next,
        @Nullable String movedFrom) {
    public Edit(String path, @Nullable PathEntry former, @Nullable PathEntry next) {
        this(path, former, next, null);
    }

    /** By how many bytes the version grows. */
    public long addedBytes() {
        return PathEntry.sizeOf(next) - PathEntry.sizeOf(former);
    }

    /** By how many files the version grows. */
    public int addedFiles() {
        return Boolean.compare(next instanceof PathEntry.File, former instanceof PathEntry.File);
    }

    /** Whether a folder ceases to be one, so that nothing may remain below it. */
    public boolean dropsFolder() {
        return former instanceof PathEntry.Folder && !(next instanceof PathEntry.Folder);
    }
}
