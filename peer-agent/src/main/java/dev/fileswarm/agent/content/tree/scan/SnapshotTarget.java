package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.store.Writeback;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a scan writes a copy of the tree.
 *
 * @param root must not exist; it becomes a folder, or the file of a single-file tree
 * @param identities receives the identities of the copies
 * @param writeback hears of the writes to large files; the caller awaits it, and then syncs the copy
 * @param room is asked for the space that the copy needs, if the disk may lack it
 */
public record SnapshotTarget(Path root, Path identities, Base base, Writeback writeback, Room room) {
    /** Frees space that can be spared. */
    public interface Room {
        void make(Path folder, long neededBytes) throws IOException;
    }

    /** An earlier snapshot, whose files the new one may share. Called from several threads. */
    @FunctionalInterface
    public interface Base {
        Base NONE = (_, _, _) -> Optional.empty();

        /** Creates a hard link to an intact file with the entry's path and mode and this content, and returns the identity to record. */
        Optional<FileIdentity> tryLink(TreeEntry.File entry, Digest contentRoot, Path link) throws IOException;

        /** Whether {@link #tryLink} can succeed for an entry whose content is not known yet. */
        default boolean mayLink(TreeEntry.File entry) {
            return false;
        }
    }
}
