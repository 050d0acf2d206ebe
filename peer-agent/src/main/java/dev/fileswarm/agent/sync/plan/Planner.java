package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.chain.PathEntry;
import org.jspecify.annotations.NullMarked;

/**
 * Decides about one path, from its row alone. {@link Round} adds what depends on other paths.
 *
 * <pre>
 * disk          head          step
 * as the base   as the base   none
 * as the base   differs       take
 * differs       as the base   send
 * differs       differs       none if they are equal; an edit beats a deletion; otherwise a conflict
 * </pre>
 */
@NullMarked
final class Planner {
    private Planner() {}

    enum Step {
        NONE,
        /** Examine the path. */
        LOOK,
        /** Hash the file. */
        READ,
        /** The disk has an obstacle, so the path keeps its base. */
        WAIT,
        /** Publish what the disk has. */
        SEND,
        /** Give the disk the head. */
        TAKE,
        /** Keep both sides. */
        CONFLICT
    }

    static Step decide(PathRow row) {
        Local disk = row.disk();
        PathEntry head = row.head().entry();
        if (disk.obstacle() != null)
            return switch (disk.obstacle().reason()) {
                case Obstacle.OfDisk.IGNORED ->
                    row.isSettled() ? Step.NONE : row.isTracked() && !disk.isListed() ? Step.LOOK : Step.WAIT;
                case Obstacle.OfDisk.UNSEEN -> Step.LOOK;
                case Obstacle.OfDisk.UNREAD -> Step.READ;
                default -> Step.WAIT;
            };
        if (disk.has(head)) return Step.NONE;
        if (disk.has(row.base().entry())
                || (!disk.exists() && !row.base().revision().has(head))) return Step.TAKE;
        if (head == null || row.base().revision().has(head)) return Step.SEND;
        boolean differsInModeAlone = disk.entry() instanceof PathEntry.File mine
                && head instanceof PathEntry.File theirs
                && mine.content().equals(theirs.content());
        return differsInModeAlone ? Step.TAKE : Step.CONFLICT;
    }
}
