package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.fleet.hook.Hook;
import dev.fileswarm.agent.service.Subscription;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Runs the hooks that decide whether a switch of a subscribed folder succeeds: the subscription's own, then the attached ones. */
final class SwitchHooks {
    /** How long an interrupted hook waits for the tracker before it runs again. */
    private static final Duration GOAL_TIMEOUT = Duration.ofSeconds(10);

    private final Subscription subscription;
    private final Reference reference;
    private final FollowerStatus status;
    private final Consumers consumers;

    SwitchHooks(Subscription subscription, Reference reference, FollowerStatus status, Consumers consumers) {
        this.subscription = subscription;
        this.reference = reference;
        this.status = status;
        this.consumers = consumers;
    }

    boolean isEmpty() {
        return subscription.onUpdate() == null && !consumers.hasHook();
    }

    /**
     * Runs the hooks if the switch leads to a version, and returns why one failed.
     *
     * @throws CancellationException if the subscription or the agent stops
     */
    Optional<String> run(SubscribedFolder folder, FolderRecord.Switch change) throws InterruptedException {
        Long version = change.to();
        if (version == null || isEmpty()) return Optional.empty();
        status.showHook(change);
        try {
            Optional<String> own = runOwn(folder, change, version);
            if (own.isPresent() && !change.isRevert()) return own;
            Optional<String> attached = consumers.runHooks(change, version);
            return own.or(() -> attached);
        } finally {
            status.showHook(null);
        }
    }

    private Optional<String> runOwn(SubscribedFolder folder, FolderRecord.Switch change, long version)
            throws InterruptedException {
        String command = subscription.onUpdate();
        if (command == null) return Optional.empty();
        Long former = change.keepsLink() ? null : change.from();
        Hook.Run run = new Hook.Run(reference, folder.current(), folder.hookLog(), version, former, change.isRevert());
        return new Hook(command, subscription.hookTimeoutSeconds(), status::isStopping)
                .run(run, () -> !change.isRevert() && status.undoes(change))
                .map(problem -> "the hook " + problem);
    }

    /** Why an interrupted run must not be repeated; empty if it may. */
    Optional<String> whyNotRepeated(FolderRecord.Switch change) throws InterruptedException {
        if (subscription.onUpdate() == null) return Optional.empty();
        if (change.wasResumed() != null)
            return Optional.of(
                    "the hook was interrupted twice, so the version may have ended the agent or its machine; only rollout retry or other options try it again");
        Optional<Goal> known = status.peekGoal(GOAL_TIMEOUT);
        if (status.isStopping()) throw new CancellationException("the subscription stops");
        return known.filter(goal -> goal.undoes(change)
                        || (goal.isHalted()
                                && Objects.equals(change.to(), goal.version().number())))
                .map(goal -> "the hook was interrupted, and is not repeated after a "
                        + (goal.isHalted() ? "halt" : "rollback"));
    }
}
