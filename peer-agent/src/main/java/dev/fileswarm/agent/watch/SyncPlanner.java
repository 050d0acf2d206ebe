package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.folder.working.Ancestry;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.service.artifact.SyncRole;

/**
 * Decides how a synced folder gets to its tag's version. Pure.
 *
 * <p>The tag orders all versions. Normally each one includes the one before, and an ordinary update merges it with the user's edits. The
 * exception is a <em>skip</em>: a writer pushes past a version that no machine can deliver. An ordinary update would then undo that version's
 * changes on the machines that have it. Such a machine first <em>rebases</em> on an ancestor that the tag includes, which turns those changes
 * into ordinary edits.
 */
final class SyncPlanner {
    private SyncPlanner() {}

    /** The next step. */
    enum Step {
        /** The base is the tag's version. */
        STAY,

        UPDATE,

        /** Takes a {@linkplain Ancestry#sharedWith shared version} as the base, carries the stranded ones, and updates. Holds if there is none. */
        REBASE
    }

    static Step next(Ancestry folder, KnownVersion tag, SyncRole role) {
        if (folder.isAt(tag)) return Step.STAY;
        boolean isRollback = tag.number() < folder.base().number();
        boolean isIncluded = folder.parts().stream()
                .allMatch(part -> tag.lineage().includes(part.number(), part.lineage())
                        || part.tree().equals(tag.tree()));
        return isRollback || isIncluded || role == SyncRole.READER ? Step.UPDATE : Step.REBASE;
    }

    /**
     * What a writer knows about a version that has had no source for long enough.
     *
     * @param onlineWriters includes this machine
     * @param baseCopies the online machines that have this one's base
     */
    record Stall(int onlineWriters, int baseCopies, boolean hasEdits) {}

    /** A machine that is alone may be the one that is cut off. A rollback is never skipped. */
    static boolean maySkip(Ancestry folder, KnownVersion tag, Stall stall) {
        return tag.number() > folder.base().number()
                && stall.onlineWriters() > 1
                && (stall.hasEdits() || stall.baseCopies() < stall.onlineWriters());
    }
}
