package dev.fileswarm.agent.sync.table;

import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.chain.PathEntry;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the disk had at a path when it was last examined.
 *
 * @param entry null if the path is absent, or if there is an obstacle
 * @param obstacle why the entry is unknown, or cannot be published
 */
@NullMarked
public record Local(
        @Nullable PathEntry entry,
        boolean isFolder,
        FileIdentity identity,
        @Nullable Obstacle obstacle) {
    public static final FileIdentity NO_IDENTITY = new FileIdentity(0, 0, 0, 0);
    public static final Local ABSENT = new Local(null, false, NO_IDENTITY, null);
    public static final Local UNSEEN = blocked(Obstacle.OfDisk.UNSEEN.alone(), false, NO_IDENTITY);

    public static Local of(PathEntry entry, FileIdentity identity) {
        boolean isFolder = entry instanceof PathEntry.Folder;
        return new Local(entry, isFolder, lasting(identity, isFolder), null);
    }

    public static Local blocked(Obstacle obstacle, boolean isFolder, FileIdentity identity) {
        return new Local(null, isFolder, lasting(identity, isFolder), obstacle);
    }

    public static Local unread(FileIdentity identity) {
        return blocked(Obstacle.OfDisk.UNREAD.alone(), false, identity);
    }

    /** The same path as an ignored one. It keeps its first identity, so that writing to it does not change the table. */
    public Local ignored(Obstacle cause, boolean isNowFolder, FileIdentity now) {
        return cause.equals(obstacle) && isFolder == isNowFolder ? this : blocked(cause, isNowFolder, now);
    }

    public boolean isListed() {
        return Obstacle.LISTED.equals(obstacle);
    }

    /** Files that come and go in a folder do not change the folder. */
    private static FileIdentity lasting(FileIdentity identity, boolean isFolder) {
        return isFolder ? new FileIdentity(-1, 0, 0, identity.inode()) : identity;
    }

    public boolean exists() {
        return entry != null || obstacle != null;
    }

    public boolean isBlockedBy(Obstacle.OfDisk reason) {
        return obstacle != null && obstacle.reason() == reason;
    }

    /** Whether it is a folder whose paths can be examined and changed. */
    public boolean isOpenFolder() {
        return entry instanceof PathEntry.Folder;
    }

    /** Whether the disk is known to have this entry, of which null is an absent path. */
    public boolean has(@Nullable PathEntry other) {
        return obstacle == null && PathEntry.areEqual(entry, other);
    }
}
