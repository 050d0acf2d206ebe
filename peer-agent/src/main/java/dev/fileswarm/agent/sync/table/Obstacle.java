package dev.fileswarm.agent.sync.table;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Why a path is not the same on the disk and in the tag. It is a value, which the status words.
 *
 * @param detail such as the system's message or a machine's name; may be empty
 */
@NullMarked
public record Obstacle(Reason reason, String detail) {
    /** A line of an ignore file names the path, or a folder above it. Unlike the built-in rules, that applies to a synced path too. */
    public static final Obstacle LISTED = OfDisk.IGNORED.with("listed");

    /** A {@code .gitignore} names a new path, and no user has said yet whether those files apply. */
    public static final Obstacle UNANSWERED = OfDisk.IGNORED.with("unanswered");

    public static final List<Reason> REASONS = Stream.<Reason>concat(
                    Stream.of(OfDisk.values()), Stream.of(OfPlan.values()))
            .toList();

    private static final Map<String, Reason> BY_NAME =
            REASONS.stream().collect(Collectors.toMap(Reason::name, reason -> reason));

    /** Throws {@link IllegalArgumentException} for an unknown name. */
    public static Reason reasonNamed(String name) {
        Reason reason = BY_NAME.get(name);
        if (reason == null) throw new IllegalArgumentException("unknown obstacle " + name);
        return reason;
    }

    /** The kind of an obstacle. */
    public sealed interface Reason {
        /** The table stores it. */
        String name();

        default Obstacle alone() {
            return new Obstacle(this, "");
        }

        default Obstacle with(String detail) {
            return new Obstacle(this, detail);
        }
    }

    /** A fact of the disk, which a look at the path has found. Only these hide a path's {@linkplain Local entry}. */
    public enum OfDisk implements Reason {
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
        IMPOSSIBLE_NAME
    }

    /** The result of planning a row, or of trying to place it. */
    public enum OfPlan implements Reason {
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
        DEPENDS
    }
}
