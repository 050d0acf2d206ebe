package dev.fileswarm.agent.fleet.subscription.archive;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.fleet.subscription.folder.Changes;
import dev.fileswarm.agent.fleet.subscription.folder.KeptVersions;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.fleet.subscription.state.SubscriberMachine;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An archive in a folder. Thread-safe. */
final class FolderArchiver extends Archiver {
    FolderArchiver(Subscription subscription, ArtifactName name, Context context) {
        super(subscription, name, context);
    }

    @Override
    Duration pursue(Map<Reference, Goal> tags) throws AgentException, IOException, InterruptedException {
        if (tags.isEmpty()) return CHECK_INTERVAL;
        if (context.known().hasLostState(subscription)) {
            archive.forgetResults();
            archive.showUnfinished(SubscriberProgress.waiting(Reasons.lostState(subscription)));
            return SubscriberMachine.FOLDER_POLL_INTERVAL;
        }
        try (SubscribedFolder folder = open()) {
            folder.link(null); // the folder may have been a subscriber's
            Optional<ArchivePlan> plan = plan(tags, completeVersions(folder.state()));
            if (plan.isEmpty() || !converge(plan.get(), folder)) return RETRY_INTERVAL;
            return pauseAfterCheck(
                    plan.get().available().stream()
                            .mapToLong(ArtifactVersion::files)
                            .sum(),
                    CHECK_INTERVAL);
        }
    }

    /** Returns false if a version waits for a source. */
    private boolean converge(ArchivePlan plan, SubscribedFolder folder) throws IOException, InterruptedException {
        KeptVersions versions = versionsIn(folder);
        archive.expect(plan.available().stream().map(ArtifactVersion::number).toList());
        boolean isSettled = true;
        for (ArtifactVersion version : plan.available()) {
            if (activity.isStopping()) return false;
            folder.save(folder.state().archived());
            boolean wasHeld = completeVersions(folder.state()).contains(version.number());
            SubscriberProgress result = store(version, wanted(plan, folder), versions);
            show(version, result);
            if (!wasHeld && result.equals(ARCHIVED))
                context.notices()
                        .accept(Advice.of(
                                version.reference() + " is archived in " + folder.folderOf(version.number())));
            isSettled &= result.state() != State.WAITING;
        }
        prune(versions, wanted(plan, folder));
        return isSettled;
    }

    private Set<Long> wanted(ArchivePlan plan, SubscribedFolder folder) {
        Set<Long> wanted = new HashSet<>(plan.wanted(completeVersions(folder.state())));
        if (mayHaveMoved()) wanted.addAll(completeVersions(folder.state()));
        return wanted;
    }

    private SubscriberProgress store(ArtifactVersion version, Set<Long> wanted, KeptVersions versions)
            throws InterruptedException {

        try {
            Changes left = versions.stage(version, wanted, begin(version));
            return left.isEmpty() ? ARCHIVED : SubscriberProgress.waiting(Reasons.missing(left, version.number()));
        } catch (AgentException | IOException e) {
            return problemOf(e);
        }
    }
}
