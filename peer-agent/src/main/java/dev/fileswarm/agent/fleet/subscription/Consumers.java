package dev.fileswarm.agent.fleet.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.base.time.ChangeSignal;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.server.ChannelServer;
import dev.fileswarm.agent.fleet.attach.server.Roster;
import dev.fileswarm.agent.fleet.attach.server.RosterFile;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.Attachment;
import dev.fileswarm.agent.service.Subscription;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets the programs that attach to a subscribed folder take part in its switches. Called by the follower's thread. */
final class Consumers implements AutoCloseable {
    /** How soon a wait notices a stop or a rollback. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final boolean isAttachable;
    private final Reference reference;
    private final FollowerStatus status;
    private final VersionHolds holds;
    private final AttachPoint point;
    private final Roster roster;
    private final ChangeSignal changes = new ChangeSignal();
    private @Nullable ChannelServer server;
    private @Nullable Goal lastGoal;

    @GuardedBy("this")
    private final RosterFile rosterFile;

    @GuardedBy("this")
    private List<Attachment> shown = List.of();

    @GuardedBy("this")
    private Optional<Roster.Obstacle> shownObstacle = Optional.empty();

    Consumers(Subscription subscription, Reference reference, FollowerStatus status, VersionHolds holds, Clock clock) {
        this.isAttachable = subscription.attachable();
        this.reference = reference;
        this.status = status;
        this.holds = holds;
        this.point = new AttachPoint(subscription.folderOf(reference.name()));
        this.roster = new Roster(
                clock, subscription.hookTimeoutSeconds(), version -> holds.markHeld(point.folderOf(version)));
        this.rosterFile = new RosterFile(point.folder().resolve(SubscribedFolder.OWN_FOLDER, "consumers"));
        if (isAttachable) recall();
    }

    /** The first report must name the earlier consumers, or the tracker would take the machine for one without hooks. */
    private synchronized void recall() {
        shown = rosterFile.read();
        status.showAttachments(shown);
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
            if (point.isOffered(version.number())) holds.markHeld(folder.folderOf(version.number()));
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

    /** Waits for consumers that may be reconnecting. Returns false if the goal is superseded first. */
    boolean awaitReconnection(Goal goal) throws InterruptedException {
        await(() -> roster.isComplete() || !status.isNewest(goal));
        return status.isNewest(goal);
    }

    /** Whether an attached hook has succeeded in the switch that is not settled yet. */
    boolean haveAccepted() {
        return roster.isAccepted();
    }

    boolean hasHook() {
        return roster.hasHook();
    }

    /** The follower is woken when the answer changes. */
    synchronized Optional<Roster.Obstacle> obstacle() {
        publish();
        return shownObstacle;
    }

    /** Has the consumers switch to a version, and returns why one failed. */
    Optional<String> runHooks(FolderRecord.Switch change, long version) throws InterruptedException {
        if (!roster.hasHook()) return Optional.empty();
        try {
            point.offer(version);
        } catch (IOException e) {
            return Optional.of(
                    "the attached hooks could not be run: " + Reasons.of(e).text());
        }
        roster.begin(version, kindOf(change));
        await(() -> roster.isDecided() || (!change.isRevert() && status.undoes(change)));
        return roster.isDecided() ? roster.failure() : Optional.of("the attached hooks were ended by a rollback");
    }

    private static Roster.Kind kindOf(FolderRecord.Switch change) {
        if (change.isRevert()) return Roster.Kind.REVERT;
        return change.wasResumed() == null ? Roster.Kind.UPDATE : Roster.Kind.RESUMED_UPDATE;
    }

    /** Gives the folder's live version to the consumers that start or connect from now on. */
    void settle(SubscribedFolder folder) throws IOException {
        if (!isAttachable) return;
        point.setLive(folder.state().live());
        roster.settle(folder.state().live());
        publish();
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        long seen = changes.count();
        while (!condition.getAsBoolean()) {
            if (status.isStopping()) throw new CancellationException("the subscription stops");
            seen = changes.await(seen, POLL_INTERVAL);
        }
    }

    /** Also called by the server's thread. */
    private synchronized void publish() {
        List<Attachment> attachments = roster.attachments();
        Optional<Roster.Obstacle> obstacle = roster.obstacle();
        if (!obstacle.equals(shownObstacle)) status.reconsider();
        if (!attachments.equals(shown)) {
            rosterFile.write(attachments);
            status.showAttachments(attachments);
        }
        shown = attachments;
        shownObstacle = obstacle;
        changes.signal();
    }

    @Override
    public void close() {
        if (server != null) server.close();
        server = null;
    }
}
