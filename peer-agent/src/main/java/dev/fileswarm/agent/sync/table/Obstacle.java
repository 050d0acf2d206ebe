package dev.fileswarm.agent.sync.table;

import org.jspecify.annotations.NullMarked;

/**
 * Why a path is not the same on the disk and in the tag. It is a value, which the status words.
 *
 * @param detail such as the system's message or a machine's name; may be empty
 */
@NullMarked
public record Obstacle(Reason reason, String detail) {
    /** A line of an ignore file names the path, or a folder above it. Unlike the built-in rules, that applies to a synced path too. */
    public static final Obstacle LISTED = Reason.IGNORED.with("listed");

    /** A {@code .gitignore} names a new path, and no user has said yet whether those files apply. */
    public static final Obstacle UNANSWERED = Reason.IGNORED.with("unanswered");

    /** The table stores the names. */
    public enum Reason {
        /** The rules leave it out. */
        IGNORED,
        /** The table does not know what is there. */
        UNSEEN,
        /** The file has not been hashed since it changed. */
        UNREAD,
        /** A program is still writing the file. */
        UNFINISHED,
        UNREADABLE,
        /** It is a mount point at which a disk has come or gone. */
        DISK_CHANGED,
        /** It is a socket, a pipe or a device. */
        SPECIAL,

        /** The review has found something, such as a likely secret. */
        KEPT_BACK,

        LINK_LEADS_OUTSIDE,
        /** A version cannot have its name or its depth, or this disk cannot. */
        IMPOSSIBLE_NAME,
        /** It was ignored, until a colleague's change or a move made it visible. */
        WAS_IGNORED,

        /** It is a new folder in which paths are still arriving, so its ignore file may be yet to come. */
        FILLING,
        /** The tag does not take changes at the moment. */
        UNPUBLISHED,
        /** It is a reader's edit. */
        STAYS_LOCAL,
        /** This machine has deleted too much, and its user has to confirm that. */
        HELD_DELETION,
        /** The same for a version that no sync has checked. */
        HELD_INCOMING_DELETION,

        /** It lies outside the selection, so it is not fetched. */
        UNSELECTED,

        FETCHING,
        NO_SOURCE,
        NO_ROOM,
        /** A program has the file open, so it is not replaced. */
        OPEN,
        NOT_WRITABLE,
        /** A folder with ignored files is to become a file. */
        IGNORED_FILES_IN_THE_WAY,

        /** A folder that was deleted elsewhere stays for what is in it. */
        LEFT_OVER,
        /** It follows a folder above it, or the paths in it. */
        DEPENDS;

        public Obstacle alone() {
            return new Obstacle(this, "");
        }

        public Obstacle with(String detail) {
            return new Obstacle(this, detail);
        }
    }
}
