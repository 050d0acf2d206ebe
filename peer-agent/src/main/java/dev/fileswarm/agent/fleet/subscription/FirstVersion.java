package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.Subscription;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Starts a machine without a version on the last good one, because a rollout can stay unreleased for days. What goes wrong here is
 * no failure of that rollout. Not thread-safe.
 */
final class FirstVersion {
    private final Subscription subscription;
    private final FollowerStatus status;
    private final FolderWorker.Context context;

    /** The try for which the version could not be staged. */
    private @Nullable Goal givenUp;

    private String problem = "";

    FirstVersion(Subscription subscription, FollowerStatus status, FolderWorker.Context context) {
        this.subscription = subscription;
        this.status = status;
        this.context = context;
    }

    /** Why the machine has no version. */
    String problem() {
        return problem;
    }

    /** Runs the hook once for each try. The download is repeated only while the rollout stands still, where it delays nobody. */
    void start(Goal goal, SubscribedFolder folder, KeptVersions versions, Activation activation)
            throws IOException, InterruptedException {
        ArtifactVersion lastGood = goal.fallback();
        if (lastGood == null) {
            problem = "there is no good version to start with";
            return;
        }
        if (hasFailed(goal.startingWith(lastGood), folder)
                || (givenUp != null && givenUp.isSameTry(goal) && !goal.isHeld())) return;
        if (!stage(goal, lastGood, versions) || !status.isNewest(goal)) return;

        // `staged` would tell the tracker that this machine has the rollout's version.
        status.show(
                goal,
                new SubscriberProgress(
                        SubscriberProgress.State.DOWNLOADING,
                        0,
                        goal.version().size(),
                        0,
                        0,
                        "starting with v" + lastGood.number() + ", the last good version"));
        versions.sealBeforeSwitch(lastGood.number());
        activation.activate(lastGood.number(), goal.startingWith(lastGood));
        if (!hasFailed(goal.startingWith(lastGood), folder)) status.showReady(goal, lastGood.number());
    }

    private boolean hasFailed(Goal start, SubscribedFolder folder) {
        FolderRecord.Failure failure = folder.state().failure();
        if (failure == null || !failure.holdsFor(start, subscription)) return false;
        problem = describe(start.version(), failure.reason());
        return true;
    }

    private boolean stage(Goal goal, ArtifactVersion lastGood, KeptVersions versions) throws InterruptedException {
        try {
            Changes left = versions.stage(
                    lastGood,
                    goal.versionNumbers(),
                    new VersionDownloader(lastGood, status, context.downloadSlots(), VersionDownloader.IF_AVAILABLE));
            if (left.isEmpty()) return true;
            problem = describe(lastGood, Reasons.missing(left, lastGood.number()));
        } catch (AgentException | IOException e) {
            problem = describe(lastGood, Reasons.of(e).text());
        }
        if (givenUp == null || !givenUp.isSameTry(goal))
            context.notices().accept(Advice.of(lastGood.artifact() + ": " + problem));
        givenUp = goal;
        return false;
    }

    private static String describe(ArtifactVersion lastGood, String reason) {
        return "this machine cannot start with v" + lastGood.number() + ", the last good version: " + reason;
    }
}
