package dev.fileswarm.agent.sync.table;

import dev.fileswarm.protocol.chain.PathEntry;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All that a member knows of one path.
 *
 * @param head the tag's entry
 * @param isGuarded whether what is on the disk was ignored, and must not be published without the user's consent
 * @param waiting the outcome of the last planning, if the path could not be settled
 */
@NullMarked
public record PathRow(
        String path,
        Revision head,
        Base base,
        Local disk,
        boolean isGuarded,
        Hold hold,
        @Nullable Obstacle waiting) {
    /** Whether a deletion of the path waits for a person. */
    public enum Hold {
        NONE,
        HELD,
        CONFIRMED
    }

    public static PathRow empty(String path) {
        return new PathRow(path, Revision.NONE, Base.NONE, Local.ABSENT, false, Hold.NONE, null);
    }

    public PathRow withHead(Revision next) {
        return new PathRow(path, next, base, disk, isGuarded, hold, waiting);
    }

    public PathRow with(Base next) {
        return new PathRow(path, head, next, disk, isGuarded, hold, waiting);
    }

    public PathRow with(Local next) {
        return new PathRow(path, head, base, next, isGuarded, hold, waiting);
    }

    public PathRow with(Hold next) {
        return new PathRow(path, head, base, disk, isGuarded, next, waiting);
    }

    public PathRow guarded(boolean next) {
        return new PathRow(path, head, base, disk, next, hold, waiting);
    }

    PathRow waitingFor(@Nullable Obstacle next) {
        return new PathRow(path, head, base, disk, isGuarded, hold, next);
    }

    /** Whether the path is synced, so that only a line of an ignore file can leave it out. */
    public boolean isTracked() {
        return head.exists() || base.exists();
    }

    /** Whether the disk has something else in the place of the base's folder, which may have been moved. The next round decides that. */
    public boolean isDisplaced() {
        return base.revision().isFolder()
                && !base.isDoubted()
                && base.identity().inode() != 0
                && disk.identity().inode() != 0
                && !base.identity().equals(disk.identity());
    }

    /** Whether the path may be the source of a move that this machine's user has made. */
    public boolean isVacated() {
        return isDisplaced()
                || (!disk.exists() && !base.isDoubted() && !base.identity().equals(Local.NO_IDENTITY));
    }

    /** Advances the base if the disk has the head, and otherwise keeps the base's identity current. */
    public PathRow agreed() {
        if (isDisplaced() && (disk.isFolder() || !disk.has(head.entry()))) return this;
        boolean isUnchanged =
                disk.isBlockedBy(Obstacle.OfDisk.UNREAD) && disk.identity().equals(base.identity());
        if (isUnchanged && base.entry() instanceof PathEntry.File file)
            return with(Local.of(file, disk.identity())).agreed();
        if (disk.exists() && disk.has(head.entry())) {
            Base.Unsent unsent = base.revision().has(head.entry()) ? base.unsent() : null;
            return new PathRow(
                    path, head, new Base(head, disk.identity(), false, unsent), disk, false, Hold.NONE, waiting);
        }
        if (disk.has(head.entry())) return with(Base.NONE).with(Hold.NONE);
        return disk.has(base.entry()) ? with(new Base(base.revision(), disk.identity(), false, base.unsent())) : this;
    }

    /** Whether nothing is to be done. */
    public boolean isSettled() {
        if (disk.isBlockedBy(Obstacle.OfDisk.IGNORED))
            return !isTracked() && !Obstacle.UNANSWERED.equals(disk.obstacle());
        return disk.has(head.entry()) && disk.has(base.entry()) && !base.isDoubted() && !isGuarded && !isDisplaced();
    }

    /** The file that the disk is to get. */
    public PathEntry.@Nullable File wanted() {
        return head.entry() instanceof PathEntry.File file
                        && !disk.has(file)
                        && !base.revision().has(file)
                        && (waiting == null || waiting.reason() != Obstacle.OfPlan.UNSELECTED)
                ? file
                : null;
    }
}
