package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.tracker.SubscriberReport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches {@code current} and runs the hook. A switch is recorded before it is made, so one that a crash has cut short is
 * completed, and its hook run again, by {@link #resume}. If the hook fails or is cut short twice, the former version is activated the same way.
 */
final class Activation {
    private static final Logger log = LoggerFactory.getLogger(Activation.class);

    private final SubscribedFolder folder;
    private final Subscription subscription;
    private final SwitchHooks hooks;
    private final Consumers consumers;
    private final Consumer<Advice> notices;

    Activation(
            SubscribedFolder folder,
            Subscription subscription,
            SwitchHooks hooks,
            Consumers consumers,
            Consumer<Advice> notices) {
        this.folder = folder;
        this.subscription = subscription;
        this.hooks = hooks;
        this.consumers = consumers;
        this.notices = notices;
    }

    /** Activates a staged version. A failure of the hook is recorded in the folder's state. */
    void activate(long version, Goal goal) throws IOException, InterruptedException {
        Long former = SubscribedFolder.linkedVersion(folder.path())
                .filter(linked -> Files.exists(folder.folderOf(linked)))
                .orElse(null);
        FolderRecord.Switch change =
                new FolderRecord.Switch(former, version, goal.counter(), goal.attempt(), /* isRevert= */ false, null);
        folder.save(folder.state().failed(null).switching(change));
        folder.link(version);
        runHook(change);
        consumers.settle(folder);
    }

    /** Completes the pending switch, if there is one. One that never reached {@code current} may be outdated, and is dropped. */
    void resume() throws IOException, InterruptedException {
        FolderRecord.Switch change = folder.state().pending();
        if (change == null) return;
        if (change.isRevert())
            revert(change, Objects.requireNonNull(folder.state().failure()));
        else if (SubscribedFolder.linkedVersion(folder.path()).equals(Optional.ofNullable(change.to())))
            runHookAgain(change);
        else folder.save(folder.state().switching(null));
        consumers.settle(folder);
    }

    /** A container that the version kills is restarted, and would otherwise be killed for ever without reporting it. */
    private void runHookAgain(FolderRecord.Switch change) throws IOException, InterruptedException {
        Optional<String> obstacle = hooks.whyNotRepeated(change);
        if (obstacle.isPresent()) {
            fail(change, failureOf(change, obstacle.get()).asFatal());
            return;
        }
        folder.save(folder.state().switching(change.resumed()));
        notices.accept(Advice.of(
                "the switch of " + folder.current() + " to " + versionOf(change) + " was interrupted, and is resumed"));
        runHook(change);
    }

    private void runHook(FolderRecord.Switch change) throws IOException, InterruptedException {
        if (!hooks.isEmpty())
            notices.accept(Advice.of("running the hook for " + versionOf(change) + " in " + folder.path()));
        Optional<String> problem = hooks.run(folder, change);
        if (problem.isPresent()) {
            fail(change, failureOf(change, problem.get()));
            return;
        }
        boolean isJudged = subscription.attachable() && (subscription.onUpdate() != null || consumers.haveAccepted());
        folder.save(folder.state().liveAt(change.to()).withJudged(isJudged ? change.to() : null));
        notices.accept(Advice.of(versionOf(change) + " is live in " + folder.current()));
    }

    private String versionOf(FolderRecord.Switch change) {
        return folder.state().artifact() + ":v" + change.to();
    }

    private FolderRecord.Failure failureOf(FolderRecord.Switch change, String problem) {
        return FolderRecord.Failure.of(change.counter(), change.attempt(), subscription, Advice.of(problem));
    }

    private void fail(FolderRecord.Switch change, FolderRecord.Failure failure)
            throws IOException, InterruptedException {
        notices.accept(Reasons.updateFailed(folder.path(), versionOf(change), failure.explanation()));
        if (change.keepsLink()) {
            folder.save(folder.state().failed(failure).liveAt(null));
            return;
        }
        try {
            folder.save(folder.state().failed(failure).switching(change.reverted()));
        } catch (StoreException e) { // a full disk may be why the hook failed, and must not prevent the revert
            log.warn("cannot record the failed hook: {}", e.getMessage());
        }
        revert(change.reverted(), failure);
    }

    private void revert(FolderRecord.Switch change, FolderRecord.Failure cause)
            throws IOException, InterruptedException {
        folder.link(change.to());
        Optional<String> problem = hooks.run(folder, change).map(text -> SubscriberReport.REVERT_MARKER + ", " + text);
        folder.save(folder.state()
                .failed(problem.map(cause::followedBy).orElse(cause))
                .liveAt(change.to()));
        if (change.to() != null)
            notices.accept(Advice.of(folder.current() + " is back at v" + change.to()
                    + problem.map(text -> "; " + text).orElse("")));
    }
}
