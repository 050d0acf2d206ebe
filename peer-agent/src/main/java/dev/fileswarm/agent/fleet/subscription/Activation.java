package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.tracker.SubscriberReport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches {@code current} and runs the hook. A switch is recorded before it is made, so one that a crash has cut short is
 * completed, and its hook run again, by {@link #resume}. If the hook fails, the former version is activated the same way.
 */
final class Activation {
    private static final Logger log = LoggerFactory.getLogger(Activation.class);

    private final SubscribedFolder folder;
    private final Subscription subscription;
    private final Hook hook;

    Activation(SubscribedFolder folder, Subscription subscription, Hook hook) {
        this.folder = folder;
        this.subscription = subscription;
        this.hook = hook;
    }

    /** Activates a staged version. A failure of the hook is recorded in the folder's state. */
    void activate(long version, Goal goal) throws IOException, InterruptedException {
        Long former = SubscribedFolder.linkedVersion(folder.path())
                .filter(linked -> linked != version && Files.exists(folder.folderOf(linked)))
                .orElse(null);
        FolderRecord.Switch change =
                new FolderRecord.Switch(former, version, goal.counter(), goal.attempt(), /* isRevert= */ false);
        folder.save(folder.state().failed(null).switching(change));
        folder.link(version);
        runHook(change);
    }

    /** Completes the pending switch, if there is one. One that never reached {@code current} may be outdated, and is dropped. */
    void resume() throws IOException, InterruptedException {
        FolderRecord.Switch change = folder.state().pending();
        if (change == null) return;
        if (change.isRevert())
            revert(change, Objects.requireNonNull(folder.state().failure()));
        else if (SubscribedFolder.linkedVersion(folder.path()).equals(Optional.ofNullable(change.to())))
            runHook(change);
        else folder.save(folder.state().switching(null));
    }

    private void runHook(FolderRecord.Switch change) throws IOException, InterruptedException {
        Optional<String> problem = hook.run(folder, change);
        if (problem.isEmpty()) {
            folder.save(folder.state().liveAt(change.to()));
            return;
        }
        FolderRecord.Failure failure =
                FolderRecord.Failure.of(change.counter(), change.attempt(), subscription, Advice.of(problem.get()));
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
        FolderRecord.Failure failure = hook.run(folder, change)
                .map(problem -> cause.followedBy(SubscriberReport.REVERT_MARKER + ", " + problem))
                .orElse(cause);
        folder.save(folder.state().failed(failure).liveAt(change.to()));
    }
}
