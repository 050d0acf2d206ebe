package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.service.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;

/**
 * Switches {@code current} and runs the hook. A switch is recorded before it is made, so one that a crash has cut short is
 * completed, and its hook run again, by {@link #resume}. If the hook fails, the former version is activated the same way.
 */
final class Activation {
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
        FolderState.Switch change =
                new FolderState.Switch(former, version, goal.counter(), goal.attempt(), /* isRevert= */ false);
        folder.save(folder.state().failed(null).switching(change));
        resume();
    }

    /** Completes the pending switch, if there is one. */
    void resume() throws IOException, InterruptedException {
        for (FolderState.Switch change = folder.state().pending();
                change != null;
                change = folder.state().pending()) {
            Long version = change.to();
            folder.link(version);
            Optional<String> problem = version == null ? Optional.empty() : hook.run(folder, version, change);
            if (problem.isEmpty()) folder.save(folder.state().liveAt(version));
            else if (change.isRevert())
                folder.save(withFailedRevert(problem.get()).liveAt(version));
            else beginRevert(change, problem.get());
        }
    }

    private void beginRevert(FolderState.Switch change, String reason) throws IOException {
        FolderState.Failure failure = FolderState.Failure.of(change.counter(), change.attempt(), subscription, reason);
        try {
            folder.save(folder.state().failed(failure).switching(change.reverted()));
        } finally {
            folder.link(change.from()); // also if the disk is too full for the record
        }
    }

    private FolderState withFailedRevert(String problem) {
        FolderState.Failure first = Objects.requireNonNull(folder.state().failure());
        String reason = first.reason() + "\nafter switching back, " + problem;
        return folder.state()
                .failed(new FolderState.Failure(first.counter(), first.attempt(), first.settings(), reason));
    }
}
