package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.rollout.WaitLimit;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Waits until every artifact of a subscription is live, and shows the progress meanwhile. */
final class LiveWait {
    /** A change of state ends the wait at once. The bytes done are read at this interval. */
    private static final long REDRAW_MILLIS = 500;

    private static final String RECOVERS = "the subscription stays, and is live again when its server answers";

    /** How far an artifact is. */
    private record Position(String folder, State state, long bytes, long stepBytes) {}

    private final SubscriptionsService subscriptions;
    private final Subscription subscription;
    private final Output output;
    /** By folder, the version that the tag pointed to when the wait began. */
    private final Map<String, Long> firstWanted = new HashMap<>();

    private Advice lastReason = Advice.NONE;

    LiveWait(SubscriptionsService subscriptions, Subscription subscription, Output output) {
        this.subscriptions = subscriptions;
        this.subscription = subscription;
        this.output = output;
    }

    /** Returns the statuses of this subscription, of which there is at least one. */
    List<SubscriptionStatus> statuses() throws AgentException, IOException {
        return ownAmong(subscriptions.list());
    }

    private List<SubscriptionStatus> ownAmong(List<SubscriptionStatus> all) throws AgentException {
        List<SubscriptionStatus> statuses = all.stream()
                .filter(status -> status.subscription().pattern().equals(subscription.pattern())
                        && status.subscription().archive() == subscription.archive())
                .toList();
        if (!statuses.isEmpty()) return statuses;
        throw ErrorCode.SUBSCRIPTION_NOT_FOUND.exception(
                "the subscription to " + subscription.reference() + " has been removed", "");
    }

    /** Fails if an artifact fails, or on the timeout. The subscription stays in either case. */
    List<SubscriptionStatus> await(WaitLimit.Deadline deadline)
            throws AgentException, IOException, InterruptedException {
        long changes = 0;
        try {
            while (true) {
                List<SubscriptionStatus> all = subscriptions.list();
                List<SubscriptionStatus> statuses = awaited(ownAmong(all));
                statuses.forEach(this::requireNotFailed);
                statuses.forEach(this::noteWanted);
                Optional<SubscriptionStatus> pending =
                        statuses.stream().filter(status -> !isDone(status)).findFirst();
                if (pending.isEmpty()) {
                    statuses.forEach(this::tellLive);
                    return statuses;
                }
                boolean isQueued = pending.get().progress().equals(SubscriberProgress.QUEUED);
                deadline.observe(positions(isQueued ? all : statuses));
                long remainingMillis = deadline.remaining().toMillis();
                if (remainingMillis <= 0) throw timedOut(pending.get());
                show(pending.get());
                changes = subscriptions.awaitChange(changes, Math.min(REDRAW_MILLIS, remainingMillis));
            }
        } finally {
            output.progress("");
        }
    }

    private boolean isDone(SubscriptionStatus status) {
        State state = status.progress().state();
        boolean hasVersion =
                state == State.LIVE || state == State.ARCHIVED || status.readyVersion() != null || isOvertaken(status);
        return hasVersion && status.health().stream().allMatch(health -> health.is(Health.Status.HEALTHY));
    }

    private void noteWanted(SubscriptionStatus status) {
        if (status.wantedVersion() != null) firstWanted.putIfAbsent(status.folder(), status.wantedVersion());
    }

    /** Whether the awaited version or a later one is live, and the next is on its way. The tag may always be ahead. */
    private boolean isOvertaken(SubscriptionStatus status) {
        Long settled = status.settledVersion();
        Long wanted = status.wantedVersion();
        if (settled == null || wanted == null || status.progress().state() != State.DOWNLOADING) return false;
        return settled < wanted && settled >= firstWanted.getOrDefault(status.folder(), wanted);
    }

    /** A wildcard does not wait for an artifact that has been removed, unless it covers no other. */
    private static List<SubscriptionStatus> awaited(List<SubscriptionStatus> all) {
        List<SubscriptionStatus> assigned = all.stream()
                .filter(status ->
                        status.wantedVersion() != null || status.progress().state() == State.FAILED)
                .toList();
        return assigned.isEmpty() ? all : assigned;
    }

    private static Set<Position> positions(List<SubscriptionStatus> statuses) {
        Set<Position> positions = new HashSet<>();
        for (SubscriptionStatus status : statuses) {
            SubscriberProgress progress = status.progress();
            StepProgress step = progress.step();
            if (progress.state() != State.WAITING || step != null)
                positions.add(new Position(
                        status.folder(), progress.state(), progress.bytesDone(), step == null ? 0 : step.bytesDone()));
        }
        return positions;
    }

    private void requireNotFailed(SubscriptionStatus status) {
        Optional<Health> trouble =
                status.trouble().filter(health -> Objects.equals(health.version(), status.wantedVersion()));
        if (status.progress().state() == State.LIVE && trouble.isPresent())
            throw new CommandFailure(
                    ErrorCode.UPDATE_FAILED,
                    status.artifact() + " is unhealthy",
                    excerpt(trouble.get().reason()),
                    RECOVERS);
        if (status.progress().state() != State.FAILED || status.readyVersion() != null) return;
        // A failed start, unlike a failed hook, ends when a check passes.
        boolean recovers = trouble.isPresent()
                && Objects.equals(trouble.get().reason(), status.progress().reason());
        throw new CommandFailure(
                ErrorCode.UPDATE_FAILED,
                "cannot update " + status.folder(),
                excerpt(status.progress().reason()),
                recovers && !output.isJson()
                        ? RECOVERS
                        : "the subscription stays; remove the cause, and repeat this command to retry");
    }

    private CommandFailure timedOut(SubscriptionStatus status) {
        return new CommandFailure(
                ErrorCode.WAIT_TIMEOUT,
                "timed out: " + status.artifact() + " is "
                        + (status.health().isPresent()
                                ? StatusRows.state(status)
                                : status.progress().state()),
                excerpt(status.trouble()
                        .map(Health::reason)
                        .orElse(status.progress().reason())),
                Advice.of("the subscription stays; see how it goes on: ").command("subscriptions"));
    }

    private @Nullable String excerpt(@Nullable String reason) {
        return reason == null ? null : ReasonLines.excerpt(reason, output);
    }

    private void show(SubscriptionStatus status) {
        SubscriberProgress progress = status.progress();
        Advice reason = progress.state() == State.STAGED && progress.reason() == null
                ? Advice.of("waiting for this machine's turn")
                : ReasonLines.excerpt(progress.explanation(), output);
        if (!reason.isEmpty() && !reason.equals(lastReason))
            output.note(Advice.of(status.artifact() + ": ").and(reason));
        lastReason = reason;
        progress.activity()
                .ifPresentOrElse(step -> output.progress(status.artifact(), step), () -> output.progress(""));
    }

    private void tellLive(SubscriptionStatus status) {
        if (subscription.archive()) {
            output.done(status.artifact() + " is archived in " + status.folder()
                    + (subscription.bucket().isPresent() ? "" : "/versions"));
            return;
        }
        String artifact = status.artifact().split(":", 2)[0];
        output.done(artifact + ":v" + status.liveVersion() + " is live in " + status.folder() + "/current");
        if (status.progress().state() == State.FAILED)
            output.warn(Advice.of("that is the last good version; v" + status.wantedVersion() + " has failed here: ")
                    .and(ReasonLines.excerpt(status.progress().explanation(), output)));
        else if (isOvertaken(status))
            output.note("the tag has moved on meanwhile, and v" + status.wantedVersion() + " follows");
        else if (status.progress().state() != State.LIVE)
            output.note(Advice.of("that is the last good version; v" + status.wantedVersion()
                            + " is not released yet, and follows in this machine's turn: ")
                    .command("rollout status " + ShellWord.of(status.artifact())));
    }
}
