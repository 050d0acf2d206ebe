package dev.fileswarm.agent.people;

import dev.fileswarm.agent.peer.transfer.PoolListener;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.event.FeedListener;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.protocol.name.PeerName;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** What comes from the tracker, by events and heartbeats, what hints that nothing does any more, and who is to act on it. */
final class TrackerEvents implements FeedListener, PresenceListener, RetryListener, PoolListener {
    private final TableKeeper table;
    private final InboxKeeper inbox;
    private final BlockList blocks;
    private final AgentLog told;
    private final AtomicInteger attemptsTold = new AtomicInteger();
    private volatile boolean isAway;
    private volatile Runnable checkPresence = () -> {};
    private volatile Consumer<PeerName> introduced = asker -> {};

    TrackerEvents(TableKeeper table, InboxKeeper inbox, BlockList blocks, AgentLog told) {
        this.table = table;
        this.inbox = inbox;
        this.blocks = blocks;
        this.told = told;
    }

    boolean isAway() {
        return isAway;
    }

    /** How the tracker is asked whether it is there. */
    void checkPresenceBy(Runnable newCheckPresence) {
        checkPresence = newCheckPresence;
    }

    /** Who hears that somebody asked for a private link. */
    void introduceTo(Consumer<PeerName> newIntroduced) {
        introduced = newIntroduced;
    }

    @Override
    public void on(FeedEvent event) {
        table.on(event);
        switch (event) {
            case FeedEvent.Opened _, FeedEvent.Resync _, FeedEvent.MessageWaiting _ -> inbox.wake();
            case FeedEvent.Introduced asked -> introduced.accept(asked.from().name());
            case FeedEvent.Ended _ -> checkPresence.run();
            case FeedEvent.PeerOnline _,
                    FeedEvent.PeerOffline _,
                    FeedEvent.OffersChanged _,
                    FeedEvent.Assigned _,
                    FeedEvent.RolloutChanged _,
                    FeedEvent.Changed _,
                    FeedEvent.DialBack _,
                    FeedEvent.ReadersChanged _ -> {}
        }
    }

    /** The tracker learns from the next heartbeat where this peer is now. */
    @Override
    public void networkLeft() {
        checkPresence.run();
    }

    @Override
    public void signedIn(Session session) {
        reached();
    }

    @Override
    public void settled() {
        inbox.wake();
        blocks.comparison().start();
    }

    @Override
    public void renewed(Lease lease) {
        reached();
        if (lease.waitingMessages() > 0) inbox.wake();
        table.versionIs(lease.tableVersion());
        blocks.comparison().startIfDue();
    }

    @Override
    public void lost(TrackerException why) {
        isAway = true;
        inbox.away();
        blocks.comparison().due(); // it may come back with an older store
    }

    @Override
    public void refused(TrackerException why) {
        inbox.away();
    }

    @Override
    public void back() {
        reached();
    }

    /** Tells the quick tries once each time the tracker goes, whichever of the calls under way finds out. */
    @Override
    public void willRetry(TrackerUnreachableException.Attempt failure, int attempt, int of) {
        if (isAway || attemptsTold.getAndUpdate(last -> Math.max(last, attempt)) >= attempt) return;
        told.tell(new Notice.TrackerRetry(failure.address().url(), failure.why(), attempt, of));
    }

    private void reached() {
        isAway = false;
        attemptsTold.set(0);
    }
}
