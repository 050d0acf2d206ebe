package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One state of a file or a folder.
 *
 * @param version the first one here with this state; null if history has only the file
 * @param skippedFrom the first of the versions just before it that this machine lacks, any of which may have made the change; null for none
 * @param time when it was pushed, or else when it was superseded
 * @param content null unless it is a file
 * @param files with {@code size}, all at and below the path
 * @param restorable whether it can be restored, also after the user has overwritten the files in the folder
 * @param inFolderOnly whether it can be restored only while some files in the folder stay as they are
 * @param outOfRoom whether it cannot be restored because history has had no room for a file of it
 */
public record PathRevision(
        String path,
        Change change,
        @Nullable ArtifactVersion version,
        @Nullable Long skippedFrom,
        Instant time,
        @Nullable String content,
        long files,
        long size,
        boolean restorable,
        boolean inFolderOnly,
        boolean outOfRoom) {
    public PathRevision asMove() {
        return new PathRevision(
                path,
                Change.MOVED,
                version,
                skippedFrom,
                time,
                content,
                files,
                size,
                restorable,
                inFolderOnly,
                outOfRoom);
    }

    /** How a state has come about. */
    public enum Change {
        /** History does not reach further back. */
        PRESENT,
        ADDED,
        CHANGED,

        /** The earlier revisions have its former path. */
        MOVED,

        REMOVED,
        /** An edit that an update or a restore has overwritten. */
        DISCARDED,
        /** A file of a version that history no longer lists. */
        KEPT
    }
}
