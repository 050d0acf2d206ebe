package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Attachments;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.Strategy;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Sight;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A peer whose subscriptions cover a tag.
 *
 * @param stored its last report about the tag; null if it has sent none
 * @param excused whether it may only be offline because the tracker was
 * @param attachable whether it vouches for a version only through the hooks that it reports
 */
record Subscriber(PeerInfo peer, @Nullable ReportDocument stored, boolean excused, boolean attachable) {
    /** The name in lower case. */
    String key() {
        return peer.name().lowerCase();
    }

    /**
     * What its last report means for a rollout. One about another move, or a failure in another attempt, counts as waiting. A retry makes
     * an online subscriber check its files, so it counts as live only once it has said so again.
     */
    Report reportIn(RolloutDocument rollout) {
        Report report = lastReport();
        if (report == null) return waitingIn(rollout);
        boolean endsWithAttempt = report.state() == State.FAILED || (report.state() == State.LIVE && peer.online());
        boolean isOutdated =
                report.counter() != rollout.counter() || (endsWithAttempt && report.attempt() != rollout.attempt());
        return isOutdated ? waitingIn(rollout) : report;
    }

    /** Null if it has sent none, or none since the tracker was restored. */
    private @Nullable Report lastReport() {
        return stored == null || stored.restored() ? null : stored.report();
    }

    private Report waitingIn(RolloutDocument rollout) {
        Report last = lastReport();
        Long liveVersion = last == null ? null : last.liveVersion();
        return Report.inferred(rollout.counter(), rollout.attempt(), State.WAITING, liveVersion, null);
    }

    Participant participantIn(RolloutDocument rollout, Strategy strategy, long version) {
        Report report = reportIn(rollout);
        Long runs = report.liveVersion();
        boolean blocked = report.isBlocked() && report.attempt() == rollout.attempt();
        return new Participant(
                key(),
                presence(),
                report.state(),
                blocked,
                strategy.canaryGroup() != null && peer.groups().contains(strategy.canaryGroup()),
                runs != null && runs != version && !runs.equals(strategy.previous()),
                roleIn(rollout, report, version),
                conditionIn(rollout, version),
                attachable && attachments().count() == 0,
                seenAt());
    }

    /** The time of its last heartbeat or stored report. */
    Instant seenAt() {
        return stored != null && stored.receivedAt().isAfter(peer.lastSeenAt())
                ? stored.receivedAt()
                : peer.lastSeenAt();
    }

    /** A retry restarts unhealthy servers, so only a report of the current attempt can blame the version. */
    private Participant.Condition conditionIn(RolloutDocument rollout, long version) {
        Report last = lastReport();
        if (last == null || last.isWell()) return Participant.Condition.WELL;
        boolean isOnVersion = last.counter() == rollout.counter() && last.hasServerOn(version);
        boolean isCurrent = last.attempt() == rollout.attempt();
        boolean wasRetried = rollout.attempt() > 0 && isOnVersion && peer.online() && last.state() != State.FAILED;
        if (wasRetried && !(isCurrent && last.isUnhealthy())) return Participant.Condition.RESTARTING;
        if (!last.isUnhealthy()) return Participant.Condition.STARTING;
        return isOnVersion && isCurrent ? Participant.Condition.UNHEALTHY : Participant.Condition.FORMER_TROUBLE;
    }

    /** From its last report, whichever move that is about. */
    @Nullable
    Health health() {
        Report last = lastReport();
        return last == null ? null : last.health();
    }

    private Participant.Role roleIn(RolloutDocument rollout, Report report, long version) {
        if (!attachable) return Participant.Role.JUDGE;
        Attachments attachments = attachments();
        if (attachments.judged() && Objects.equals(report.liveVersion(), version)) return Participant.Role.JUDGE;
        // A report about another move has lost its attachments in `reportIn`.
        boolean hasWithdrawn =
                report.attachments() != null && attachments.withdrawn() && report.attempt() == rollout.attempt();
        if (hasWithdrawn || report.state() == State.LIVE) return Participant.Role.ABSTAINER;
        return attachments.hasHook() ? Participant.Role.JUDGE : Participant.Role.HOOKLESS;
    }

    /** From its last report, whichever move that is about. */
    Attachments attachments() {
        return Objects.requireNonNullElse(
                stored == null ? null : stored.report().attachments(), Attachments.NONE);
    }

    /** Whether its use of its live version is evidence that the version works. */
    boolean vouches() {
        return !attachable || attachments().judged();
    }

    /** Whether a failure that it reports cannot be a hook's. */
    boolean isHookless() {
        return attachable
                && !attachments().hasHook()
                && attachments().items().stream().noneMatch(Attachments.Item::hasFailed);
    }

    /** Whether it is an ephemeral member whose lease has ended. Its failure in this attempt still counts. */
    boolean hasVanishedFrom(RolloutDocument rollout) {
        return peer.vanished() && !excused && reportIn(rollout).state() != State.FAILED;
    }

    private Participant.Presence presence() {
        if (peer.online()) return Participant.Presence.ONLINE;
        return excused ? Participant.Presence.EXCUSED : Participant.Presence.OFFLINE;
    }

    /** A subscriber that has blocked the reader looks offline, and its later reports are withheld. */
    Subscriber seenWith(Sight sight) {
        if (!sight.isHidden(peer)) return this;
        PeerInfo seen = sight.see(peer);
        return new Subscriber(
                seen,
                stored == null || stored.updatedAt().isAfter(seen.lastSeenAt()) ? null : stored,
                excused,
                attachable);
    }
}
