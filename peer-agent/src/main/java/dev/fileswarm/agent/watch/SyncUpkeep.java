package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.QuotaAdvice;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.Quota;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.util.Optional;

/** Keeps the versions of a synced folder within the tracker's quota. Only the owner can remove them, so the others warn. Not thread-safe. */
final class SyncUpkeep {
    private final WatchParts parts;
    private boolean hasWarned;

    SyncUpkeep(WatchParts parts) {
        this.parts = parts;
    }

    /** Call this after each new version. */
    void run(ArtifactId artifact, long newest) throws AgentException, IOException {
        parts.remover().pruneSynced(artifact.latest(), WatchStatus.SYNC_KEEP);
        Optional<Advice> warning = warningOf(artifact, newest);
        if (!hasWarned) warning.ifPresent(parts.notices()::alert);
        hasWarned = warning.isPresent();
    }

    private Optional<Advice> warningOf(ArtifactId artifact, long newest) throws IOException {
        Quota quota = parts.sync().tracker().quotas().stream()
                .filter(candidate -> candidate.name().equals(Quota.VERSIONS))
                .findFirst()
                .orElse(null);
        if (quota == null) return Optional.empty();
        String stops = "the sync of " + artifact + " stops when the tracker takes no more versions, and ";
        if (artifact.owner().equals(parts.sync().machine()))
            return Optional.of(Advice.of(stops + quota.describe() + "; ").and(QuotaAdvice.of(quota, "NAME")))
                    .filter(_ -> quota.isNear());
        if (!isUnpruned(artifact, newest - quota.nearLimit() + 1)) return Optional.empty();
        return Optional.of(Advice.of(stops + "it has at least " + quota.nearLimit() + " of the " + quota.limit()
                + " that " + artifact.owner() + " may have; the sync on " + artifact.owner()
                + " removes the old ones when that machine is online"));
    }

    /** The tracker tells a machine only its own use. But the oldest versions are pruned first, so all later ones exist if this one does. */
    private boolean isUnpruned(ArtifactId artifact, long number) throws TrackerException {
        try {
            return number > 0
                    && SyncMark.in(parts.sync()
                                    .tracker()
                                    .artifacts()
                                    .version(artifact.owner(), artifact.name(), number)
                                    .attributes())
                            == SyncMark.AUTOMATIC;
        } catch (TrackerProblemException e) {
            return false;
        }
    }
}
