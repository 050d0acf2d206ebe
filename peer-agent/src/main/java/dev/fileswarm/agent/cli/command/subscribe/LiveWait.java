package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriberProgress.State;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.service.SubscriptionStatus;
import dev.fileswarm.agent.service.SubscriptionsService;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Waits until every artifact of a subscription is live, and shows the progress meanwhile. */
final class LiveWait {
    static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final SubscriptionsService subscriptions;
    private final Subscription subscription;
    private final Output output;
    private Advice lastReason = Advice.NONE;

    LiveWait(SubscriptionsService subscriptions, Subscription subscription, Output output) {
        this.subscriptions = subscriptions;
        this.subscription = subscription;
        this.output = output;
    }

    /** Returns the statuses of this subscription, of which there is at least one. */
    List<SubscriptionStatus> statuses() throws AgentException, IOException {
        List<SubscriptionStatus> statuses = subscriptions.list().stream()
                .filter(status -> status.subscription().pattern().equals(subscription.pattern())
                        && status.subscription().archive() == subscription.archive())
                .toList();
        if (!statuses.isEmpty()) return statuses;
        throw new AgentException(
                ErrorCode.SUBSCRIPTION_NOT_FOUND,
                "the subscription to " + subscription.reference() + " has been removed",
                "");
    }

    /** Fails if an artifact fails, or on the timeout. The subscription stays in either case. */
    List<SubscriptionStatus> await(Duration timeout) throws AgentException, IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try {
            while (true) {
                List<SubscriptionStatus> statuses = awaited();
                statuses.forEach(LiveWait::requireNotFailed);
                Optional<SubscriptionStatus> pending = statuses.stream()
                        .filter(status -> status.progress().state() != State.LIVE
                                && status.progress().state() != State.ARCHIVED
                                && status.readyVersion() == null)
                        .findFirst();
                if (pending.isEmpty()) {
                    statuses.forEach(this::tellLive);
                    return statuses;
                }
                if (System.nanoTime() - startNanos > timeout.toNanos()) throw timedOut(pending.get());
                show(pending.get());
                Thread.sleep(POLL_INTERVAL);
            }
        } finally {
            output.progress("");
        }
    }

    /** A wildcard does not wait for an artifact that has been removed, unless it covers no other. */
    private List<SubscriptionStatus> awaited() throws AgentException, IOException {
        List<SubscriptionStatus> all = statuses();
        List<SubscriptionStatus> assigned = all.stream()
                .filter(status ->
                        status.wantedVersion() != null || status.progress().state() == State.FAILED)
                .toList();
        return assigned.isEmpty() ? all : assigned;
    }

    private static void requireNotFailed(SubscriptionStatus status) {
        if (status.progress().state() != State.FAILED || status.readyVersion() != null) return;
        throw CommandFailure.failed(
                "update-failed",
                "cannot update " + status.folder(),
                status.progress().reason(),
                "the subscription stays; remove the cause, and repeat this command to retry");
    }

    private static CommandFailure timedOut(SubscriptionStatus status) {
        return CommandFailure.failed(
                "wait-timeout",
                "timed out: " + status.artifact() + " is " + status.progress().state(),
                status.progress().reason(),
                Advice.of("the subscription stays; see how it goes on: ").command("subscriptions"));
    }

    private void show(SubscriptionStatus status) {
        SubscriberProgress progress = status.progress();
        Advice reason = progress.state() == State.STAGED && progress.reason() == null
                ? Advice.of("waiting for this machine's turn")
                : progress.explanation();
        if (!reason.isEmpty() && !reason.equals(lastReason))
            output.note(Advice.of(status.artifact() + ": ").and(reason));
        lastReason = reason;
        if (progress.state() == State.DOWNLOADING)
            output.progress(status.artifact(), progress.bytesDone(), progress.bytesTotal());
    }

    private void tellLive(SubscriptionStatus status) {
        if (subscription.archive()) {
            output.done(status.artifact() + " is archived in " + status.folder() + "/versions");
            return;
        }
        output.done(status.artifact() + " is live at v" + status.liveVersion() + " in " + status.folder() + "/current");
        if (status.progress().state() == State.FAILED)
            output.warn(Advice.of("that is the last good version; v" + status.wantedVersion() + " has failed here: ")
                    .and(status.progress().explanation()));
        else if (status.progress().state() != State.LIVE)
            output.note(Advice.of("that is the last good version; v" + status.wantedVersion()
                            + " is not released yet, and follows in this machine's turn: ")
                    .command("rollout status " + ShellWord.of(status.artifact())));
    }
}
