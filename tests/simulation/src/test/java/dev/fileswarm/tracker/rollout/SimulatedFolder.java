package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.FolderView;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** A subscribed folder in memory. It outlasts its agents. */
final class SimulatedFolder {

    static final int KEEP = 2;

    FolderRecord record = FolderRecord.empty("anna/model");
    Long linked;
    boolean isMounted = true;
    boolean isWritable = true;

    /** The name of the agent that has the lock; null for none. */
    String lockedBy;

    boolean has(long version) {
        return record.find(version).isPresent();
    }

    void add(long version) {
        record = record.with(
                new FolderRecord.Version(version, "tree", "body", null, FolderRecord.Condition.COMPLETE, null, null));
    }

    void prune(Set<Long> wanted) {
        for (FolderRecord.Version version : record.surplus(KEEP, wanted)) {
            if (!Objects.equals(linked, version.number())) record = record.without(version.number());
        }
    }

    FolderView view() {
        return new FolderView(
                record,
                linked,
                record.versions().stream().map(FolderRecord.Version::number).collect(Collectors.toSet()));
    }
}
