package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.artifact.SyncRole;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a sync stores beyond the record of a watch. Pure.
 *
 * @param carried the versions whose changes a rebase has turned into edits, and that the next push therefore includes
 * @param pushed the recent deletions of this machine
 * @param received those of versions that no sync has checked
 * @param ancestor the newest version of the folder that another machine is known to have had. A skip is likely to build on it, so history
 *     keeps its index; 0 for none
 * @param recent newest first
 */
record SyncState(
        SyncRole role, Lineage carried, Deletions pushed, Deletions received, long ancestor, List<SyncChange> recent) {
    static final int MAX_RECENT = 10;

    static SyncState of(SyncRole role) {
        return new SyncState(role, Lineage.NONE, Deletions.NONE, Deletions.NONE, 0, List.of());
    }

    SyncState as(SyncRole newRole) {
        return new SyncState(newRole, carried, pushed, received, ancestor, recent);
    }

    SyncState carrying(Lineage versions) {
        return new SyncState(role, carried.union(versions), pushed, received, ancestor, recent);
    }

    SyncState sharing(long version) {
        return new SyncState(role, carried, pushed, received, version, recent);
    }

    /** A new version has the carried ones in its own lineage. */
    SyncState afterPush(boolean isNewVersion, Deletions counted) {
        return new SyncState(role, isNewVersion ? Lineage.NONE : carried, counted, received, ancestor, recent);
    }

    SyncState afterUpdate(Deletions counted) {
        return new SyncState(role, carried, pushed, counted, ancestor, recent);
    }

    /** Ignores a change that concerns only folders. */
    SyncState noting(SyncChange change) {
        if (change.paths().isEmpty()) return this;
        List<SyncChange> latest = Stream.concat(Stream.of(change), recent.stream())
                .limit(MAX_RECENT)
                .toList();
        return new SyncState(role, carried, pushed, received, ancestor, latest);
    }
}
