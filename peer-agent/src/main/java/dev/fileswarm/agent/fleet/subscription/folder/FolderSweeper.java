package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FolderLock;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.AbandonedFolder;
import dev.fileswarm.agent.service.subscription.FolderSettings;
import dev.fileswarm.agent.service.subscription.Subscription;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports the {@link AbandonedFolders}, and deletes them if the settings say so. Not thread-safe. */
public final class FolderSweeper {
    private final FolderSettings settings;
    private final Supplier<List<Subscription>> subscriptions;
    private final TreeAccess trees;
    private final VersionsInUse inUse;
    private final Consumer<Advice> notices;
    private final Runnable onDeleted;

    private List<String> reported = List.of();

    public FolderSweeper(
            FolderSettings settings,
            Supplier<List<Subscription>> subscriptions,
            TreeAccess trees,
            VersionsInUse inUse,
            Consumer<Advice> notices,
            Runnable onDeleted) {
        this.settings = settings;
        this.subscriptions = subscriptions;
        this.trees = trees;
        this.inUse = inUse;
        this.notices = notices;
        this.onDeleted = onDeleted;
    }

    /** Reports only what has changed since the last sweep. */
    public void sweep() {
        List<String> outcomes = new ArrayList<>();
        for (AbandonedFolder abandoned : AbandonedFolders.find(settings, subscriptions.get())) {
            String outcome = settings.deletesAbandoned() ? tryDelete(abandoned) : abandoned.describe(settings);
            if (!reported.contains(outcome)) notices.accept(Advice.of(outcome));
            outcomes.add(outcome);
        }
        reported = outcomes;
    }

    private String tryDelete(AbandonedFolder abandoned) {
        try (SubscribedFolder folder = SubscribedFolder.open(Path.of(abandoned.folder()), abandoned.artifact())) {
            if (AbandonedFolders.examine(folder.path(), subscriptions.get()).isEmpty())
                return abandoned.folder() + " is subscribed again";
            return deleteUnlessUsed(folder)
                    .map(use -> abandoned.describe() + "; it stays for now, because " + use)
                    .orElse("deleted the abandoned versions of " + abandoned.artifact() + " in " + abandoned.folder());
        } catch (AgentException | IOException | UncheckedIOException e) {
            return abandoned.describe() + "; it cannot be deleted: "
                    + Reasons.of(e).text();
        }
    }

    /** Returns why the folder stays. */
    private Optional<String> deleteUnlessUsed(SubscribedFolder folder) throws IOException {
        new AttachPoint(folder.path()).setLive(null); // or new consumers could keep it for ever
        List<FolderLock> locks = new ArrayList<>();
        try {
            List<String> uses = new ArrayList<>();
            FileUsage usage = FileUsage.current();
            for (FolderRecord.Version version : folder.state().versions()) {
                Path path = folder.folderOf(version.number());
                locks.add(FolderLock.tryExclusive(path));
                inUse.observe(path, locks.getLast()).ifPresent(uses::add);
                if (version.condition() == FolderRecord.Condition.COMPLETE)
                    usage.useOf(path).reasonToKeep().ifPresent(uses::add);
            }
            if (uses.isEmpty()) delete(folder);
            return uses.stream().findFirst();
        } finally {
            locks.forEach(FolderLock::close);
        }
    }

    /** The record goes last, so the next sweep finishes a deletion that was interrupted. */
    private void delete(SubscribedFolder folder) throws IOException {
        folder.link(null);
        new AttachPoint(folder.path()).remove();
        for (FolderRecord.Version version : folder.state().versions()) {
            VersionStore.discardPartialData(trees, folder, version);
            trees.seeder().forget(folder.rootOf(version));
            Folders.deleteEvenIfReadOnly(folder.folderOf(version.number()));
        }
        folder.deleteState();
        if (!isNeeded(folder.path())) folder.deleteIfVacant();
        onDeleted.run();
    }

    private boolean isNeeded(Path folder) throws IOException {
        for (Subscription subscription : subscriptions.get()) {
            if (subscription.bucket().isEmpty() && AbandonedFolders.isSame(subscription.folderPath(), folder))
                return true;
        }
        return false;
    }
}
