package dev.fileswarm.agent.fleet.subscription.follow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.server.ChannelServer;
import dev.fileswarm.agent.fleet.attach.server.Roster;
import dev.fileswarm.agent.fleet.attach.server.RosterFile;
import dev.fileswarm.agent.fleet.subscription.folder.Activity;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.folder.VersionsInUse;
import dev.fileswarm.agent.fleet.subscription.state.Cause;
import dev.fileswarm.agent.fleet.subscription.state.ConsumerView;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.fleet.subscription.state.Status;
import dev.fileswarm.agent.fleet.subscription.worker.FolderWorker;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets the programs that attach to a subscribed folder take part in its switches. Called by the follower's thread. */
final class Consumers implements AutoCloseable {

    private final boolean isAttachable;
    private final Reference reference;
    private final Activity activity;
    private final Consumer<ConsumerView> listener;
    private final VersionsInUse inUse;
    private final AttachPoint point;
    private final Roster roster;

    private @Nullable ChannelServer server;
    private @Nullable Goal lastGoal;

    @GuardedBy("this")
    private final RosterFile rosterFile;

    @GuardedBy("this")
    private List<Attachment> shown = List.of();

    Consumers(
            Subscription subscription,
            Reference reference,
            FolderWorker.Context context,
            Activity activity,
            Consumer<ConsumerView> listener) {
        this.isAttachable = subscription.attachable();
        this.reference = reference;
        this.activity = activity;
        this.listener = listener;
        this.inUse = context.inUse();
        this.point = new AttachPoint(subscription.folderOf(reference.name()));
        this.roster = new Roster(
                context.clock(),
                subscription.workload().timeoutSeconds(),
                inUse.grace(),
                version -> inUse.markInUse(point.folderOf(version)));
        this.rosterFile = new RosterFile(point.folder().resolve(SubscribedFolder.OWN_FOLDER, "consumers"));
        if (isAttachable) recall();
    }

    /** The first report must name the earlier consumers, or the tracker would take the machine for one without hooks. */
    private synchronized void recall() {
        shown = rosterFile.read();
        listener.accept(new ConsumerView(shown, null, null, null));
    }

    /** Opens the folder to consumers, or closes it, as the subscription says. Restores what has been deleted since the last call. */
    void serve(SubscribedFolder folder) throws AgentException, IOException {
        if (!isAttachable) {
            point.disable();
            return;
        }
        point.enable(reference);
        if (server == null || !server.isRunning() || !point.hasSocket()) listen(folder);
        if (folder.state().pending() == null) settle(folder);
    }

    private void listen(SubscribedFolder folder) throws AgentException, IOException {
        close();
        // A consumer may have come and been killed while no agent was listening.
        for (FolderRecord.Version version : folder.state().versions()) {
            if (point.isOffered(version.number())) inUse.markInUse(folder.folderOf(version.number()));
        }
        synchronized (this) {
            if (point.live().isPresent() || !shown.isEmpty()) roster.expect(rosterFile.read());
        }
        server = ChannelServer.start(point, roster, this::publish);
    }

    /** Gives failed consumers another chance with each new try. */
    void pursue(Goal goal) {
        if (lastGoal != null && !lastGoal.isSameTry(goal)) roster.retry();
        lastGoal = goal;
    }

    /** May be called by any thread. */
    void restartUnhealthy() {
        if (roster.restartUnhealthy()) publish();
    }

    boolean haveReconnected() {
        return roster.isComplete();
    }

    /** Whether an attached hook has succeeded in the switch that is not settled yet. */
    boolean haveAccepted() {
        return roster.isAccepted();
    }

    /** Has the consumers switch to a version, and returns why one failed. */
    Optional<String> runHooks(FolderRecord.Switch change) throws InterruptedException {
        if (!roster.hasHook()) return Optional.empty();
        try {
            point.offer(change.version());
        } catch (IOException e) {
            return Optional.of(
                    "the attached hooks could not be run: " + Reasons.of(e).text());
        }
        roster.begin(change.version(), kindOf(change), change.returnsToLastGood());
        return activity.await(roster::isDecided)
                ? roster.failure()
                : Optional.of("the attached hooks were ended by a rollback");
    }

    private static Roster.Kind kindOf(FolderRecord.Switch change) {
        if (change.isRevert()) return Roster.Kind.REVERT;
        return change.wasResumed() == null ? Roster.Kind.UPDATE : Roster.Kind.RESUMED_UPDATE;
    }

    /** Gives the folder's live version to the consumers that start or connect from now on. */
    void settle(SubscribedFolder folder) throws IOException {
        if (!isAttachable) return;
        if (point.live().isEmpty() && folder.state().live() != null)
            roster.expectFirstConsumers(point::hasAnnouncedConsumer);
        point.setLive(folder.state().live());
        roster.settle(folder.state().live());
        publish();
    }

    /** Tells the listener how the consumers stand. Also called by the server's thread, after each of its turns. */
    synchronized void publish() {
        List<Attachment> attachments = roster.attachments();
        rosterFile.write(roster.expectedAfterRestart());
        shown = attachments;
        listener.accept(new ConsumerView(
                attachments,
                roster.obstacle().map(Consumers::statusOf).orElse(null),
                roster.health().orElse(null),
                roster.startDetail().orElse(null)));
        activity.signal();
    }

    private static Status statusOf(Roster.Obstacle obstacle) {
        return Status.of(obstacle.isFailure() ? Cause.CONSUMER_FAILED : Cause.CONSUMER_BEHIND, obstacle.reason());
    }

    @Override
    public void close() {
        if (server != null) server.close();
        server = null;
    }
}
