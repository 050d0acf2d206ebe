package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.session.Action;
import dev.fileswarm.agent.peer.session.HelloCheck;
import dev.fileswarm.agent.peer.session.Session;
import dev.fileswarm.agent.peer.transport.FrameChannel;
import dev.fileswarm.agent.peer.transport.LaneFigures;
import dev.fileswarm.agent.peer.transport.Lanes;
import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.wire.AcceptCompression;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.agent.peer.wire.Hello;
import dev.fileswarm.agent.peer.wire.LaneControl;
import dev.fileswarm.agent.peer.wire.LaneOffer;
import dev.fileswarm.agent.peer.wire.LaneRequest;
import dev.fileswarm.agent.peer.wire.MirrorFrame;
import dev.fileswarm.agent.peer.wire.PresentGrant;
import dev.fileswarm.agent.peer.wire.PrivateText;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.Suggest;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.agent.peer.wire.Within;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a session on a link: one thread reads, one writes, and whoever calls the methods of {@link RemotePeer} is a third.
 *
 * <p>One lock guards the session and the outbox; nothing waits and nobody is called while it is held. Followers are called by
 * the reader.
 */
final class PeerConnection implements Leading.Led {

    private final Link link;
    private final Clock clock;
    private final PoolSettings settings;
    private final Owner owner;
    private final LinkWriter writer;
    private final Uploads uploads;
    private final LinkCompression compression;
    private final LinkGrants grants;

    private final ReentrantLock lock = new ReentrantLock();
    private final Session session; // guarded by lock
    private final Outbox outbox = new Outbox(); // guarded by lock
    private final Followers followers;
    private final Deliveries deliveries;
    private final BlockDecoder decoder;
    private final ConnectionLane lane; // guarded by lock
    private final TcpLanes tcpLanes; // guarded by lock
    private final LaneScheduler scheduler; // guarded by lock
    private final LinkSlot slot; // guarded by lock
    private final LaneBudget laneBudget;

    private volatile PeerName name; // set once, when the session opens
    private volatile long openedNanos;
    private volatile Action.Close ending; // set once, when the session closes
    private volatile long endNanos;
    private final CountDownLatch ended = new CountDownLatch(1);
    private long idleSinceNanos; // guarded by lock

    /** Who runs the connections. Called without any lock held. */
    interface Owner {
        /** The other side proved who it is. @return why the link is not wanted nevertheless, if so */
        Optional<HelloCheck.Rejection> opened(PeerConnection connection);

        /** The other side wants to know what is held of the content. */
        void followed(PeerConnection connection, ContentId content);

        /** The other side asks for blocks. */
        void asked(PeerConnection connection, Request request);

        /** The other side wants nothing more of the content. */
        void unfollowed(PeerConnection connection, ContentId content, Follow.Wish why);

        /** The other side said something privately. Called by the reader. */
        void toldPrivately(PeerConnection connection, PrivateText said);

        void toldMirror(PeerConnection connection, MirrorFrame frame);

        /** The connection has ended, whether it was open or not. Called once. */
        void ended(PeerConnection connection, CloseReason reason, String why);
    }

    PeerConnection(
            Link link,
            Lanes lanes,
            LaneBudget laneBudget,
            Hello ours,
            HelloCheck check,
            LinkGrants grants,
            Uploads uploads,
            Owner owner,
            PoolSettings settings,
            Clock clock) {
        this.link = link;
        this.clock = clock;
        this.settings = settings;
        this.owner = owner;
        this.grants = grants;
        this.idleSinceNanos = clock.nanos();
        this.session = new Session(ours, check, settings.times(), clock.nanos());
        this.compression = new LinkCompression(settings.compression(), clock);
        this.uploads = uploads;
        this.slot = new LinkSlot(uploads.gate(), clock);
        this.writer = writerFor(link, outbox);
        this.followers = new Followers(lock);
        this.decoder = new BlockDecoder(lock, session, followers, compression);
        this.deliveries = new Deliveries(this, owner, followers);
        this.lane = new ConnectionLane(link, lanes, lock, new LaneConnection());
        this.laneBudget = laneBudget;
        this.tcpLanes = new TcpLanes(link, laneBudget, lock, new LaneConnection());
        this.scheduler = new LaneScheduler(tcpLanes, session, link, clock.nanos());
    }

    private LinkWriter writerFor(FrameChannel channel, Outbox work) {
        return new LinkWriter(channel, lock, work, uploads, slot, grants::accessTo, compression, this::served, clock);
    }

    void start() {
        run(session::start);
        new LinkThreads(link, this).start(writer);
    }

    @Override
    public PeerName name() {
        return name;
    }

    @Override
    public PeerKey key() {
        return link.remoteKey();
    }

    /** The address at the other end of the link, for people and logs. */
    PeerAddress address() {
        return link.remoteAddress();
    }

    boolean isDialled() {
        return link.isDialled();
    }

    long openedNanos() {
        return openedNanos;
    }

    boolean isOpen() {
        return name != null && ending == null;
    }

    @Override
    public void follow(ContentId content, Follower follower, TransportChoice choice) {
        Optional<Frame> announcement = follower.base().flatMap(_ -> compression.deltaAnnouncementFor(content));
        lock.lock();
        try {
            if (!session.isClosed()) {
                if (followers.isEmpty()) lane.resumed();
                for (Following other : followers.of(content)) {
                    if (other.follower.scope().equals(follower.scope())) continue;
                    endFollowing(other, Follow.Wish.STOPPED);
                    followers.displaced(other);
                }
                boolean isFirst = followers.of(content).isEmpty();
                followers.add(new Following(content, follower, choice));
                announcement.ifPresent(this::send);
                if (isFirst) presentGrant(content, follower.scope());
                queue(session.follow(content));
                // agreed on while the peer tells what it holds, so that the first requests need not wait for it
                if (choice == TransportChoice.UDP) lane.bringAbout();
                return;
            }
        } finally {
            lock.unlock();
        }
        Action.Close end = ending;
        Thread.ofVirtual()
                .name("fileswarm-gone-" + link.remoteAddress())
                .start(() -> follower.gone(end.reason(), end.why()));
    }

    @Override
    public void unfollow(Follower follower, Follow.Wish why) {
        locked(() -> followers.of(follower).ifPresent(following -> endFollowing(following, why)));
    }

    private void endFollowing(Following following, Follow.Wish why) {
        followers.openRequestsOf(following).forEach(this::cancel);
        followers.remove(following, why).ifPresent(wish -> {
            if (!session.isFollowedByThem(following.content)) outbox.news().unfollowed(following.content);
            queue(session.unfollow(following.content, wish));
        });
    }

    @Override
    public int request(Follower follower, BlockRun run) {
        Following following = following(follower).orElse(null);
        if (following == null) return 0;
        ContentId content = following.content;
        Optional<Frame> announcement = compression.announcementFor(content.sizeBytes());
        lock.lock();
        try {
            if (followers.of(follower).isEmpty()) return 0;
            announcement.ifPresent(this::send);
            boolean onLane = lane.isFor(following.choice);
            Optional<DeltaBase> base = following
                    .deltas
                    .filter(_ -> compression.mayRequestDeltas(content))
                    .flatMap(deltas -> deltas.baseFor(content, run));
            Route route = onLane ? Route.UDP : scheduler.nextRoute();
            Optional<Request> request = session.requestBlocks(content, run, base, route);
            request.ifPresent(asked -> followers.requested(asked.request(), following));
            if (onLane) request.ifPresent(asked -> lane.request(asked.request(), new LaneRequest(asked)));
            else request.ifPresent(asked -> send(route.isTcpLane() ? new LaneRequest(route, asked) : asked));
            return request.map(Request::request).orElse(0);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int requestFiles(Follower follower, FilesRequest.Kind kind, List<ContentId> files) {
        Optional<Frame> announcement = kind == FilesRequest.Kind.BYTES
                ? compression.announcementFor(
                        files.stream().mapToLong(ContentId::sizeBytes).sum())
                : Optional.empty();
        lock.lock();
        try {
            announcement.ifPresent(this::send);
            Following following = followers.of(follower).orElse(null);
            if (following == null) return 0;
            boolean onLane = lane.isFor(following.choice);
            Optional<FilesRequest> request =
                    session.requestFiles(following.content, kind, files, onLane ? Route.UDP : scheduler.nextRoute());
            if (request.isEmpty()) return 0;
            followers.requested(request.get().request(), following);
            if (onLane) lane.request(request.get().request(), request.get());
            else send(request.get());
            return request.get().request();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void nameWithin(ContentId file, ContentId artifact) {
        run(() -> session.isOpen() ? List.of(new Action.Send(new Within(file, artifact))) : List.of());
    }

    private Optional<Following> following(Follower follower) {
        lock.lock();
        try {
            return followers.of(follower);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int requestChunkHashes(Follower follower, int first, int count) {
        return requestHashes(follower, HashesRequest.Level.CHUNKS, new ChunkIndex(0), first, count);
    }

    @Override
    public int requestBlockHashes(Follower follower, ChunkIndex chunk, int first, int count) {
        return requestHashes(follower, HashesRequest.Level.BLOCKS, chunk, first, count);
    }

    private int requestHashes(Follower follower, HashesRequest.Level level, ChunkIndex chunk, int first, int count) {
        lock.lock();
        try {
            Following following = followers.of(follower).orElse(null);
            if (following == null) return 0;
            Optional<HashesRequest> request = session.requestHashes(following.content, level, chunk, first, count);
            request.ifPresent(asked -> followers.requested(asked.request(), following));
            request.ifPresent(this::send);
            return request.map(HashesRequest::request).orElse(0);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void cancel(int request) {
        run(() -> {
            lane.cancelled(request);
            followers.ended(request);
            return session.cancel(request);
        });
    }

    @Override
    public Carried carried(Follower follower) {
        return carried(() -> followers.of(follower).stream());
    }

    @Override
    public Carried carried(ContentId content) {
        return carried(() -> followers.of(content).stream());
    }

    private Carried carried(Supplier<Stream<Following>> chosen) {
        lock.lock();
        try {
            return chosen.get()
                    .map(following -> Carried.of(
                            following.tcpBytes(), following.udpBytes(), lane.figures(), following.tcpLanes()))
                    .reduce(Carried.NOTHING, Carried::plus);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Datagrams datagrams() {
        return Datagrams.of(laneFigures());
    }

    /** How its lane does, or did; null if there has never been one that worked. */
    LaneFigures laneFigures() {
        lock.lock();
        try {
            return lane.figures();
        } finally {
            lock.unlock();
        }
    }

    /** Takes over a connection that this link's key has dialled as a lane. */
    void acceptLane(Link socket) {
        locked(() -> tcpLanes.accept(socket));
    }

    void endLane(Route route) {
        locked(() -> tcpLanes.end(route, "its connection closed"));
    }

    /** Sets the number of inbound TCP lanes, until the tuner changes it. */
    void resizeLanes(int count) {
        locked(() -> scheduler.resize(count));
    }

    /** The TCP lanes that run in one direction. */
    List<Route> tcpLanes(TcpLanes.Direction direction) {
        lock.lock();
        try {
            return tcpLanes.running(direction);
        } finally {
            lock.unlock();
        }
    }

    /** Says goodbye, with the reason for the other side's log, and closes the link. */
    void close(CloseReason reason, String why) {
        run(() -> session.close(reason, why));
    }

    /** Closes the link without telling the other side why. */
    void closeSilently(CloseReason reason, String why) {
        run(() -> session.closeSilently(reason, why));
    }

    /** Waits until the link has ended, at most until the time. */
    void awaitEnd(long deadlineNanos) {
        try {
            ended.await(deadlineNanos - clock.nanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the link without waiting for anything. */
    void abort() {
        link.close();
    }

    /** Whether nothing can come over the link any more, though it has not failed. Called by the pool's timer. */
    boolean isStranded() {
        return link.isStranded();
    }

    /** Gives the link up without a goodbye, which would not arrive. */
    void giveUp(String why) {
        lost(why);
        link.close();
    }

    void sendMirror(MirrorFrame frame) {
        run(() -> {
            idleSinceNanos = clock.nanos();
            return List.of(new Action.Send(frame));
        });
    }

    /** Sends what is said privately. */
    void sayPrivately(PrivateText said) {
        run(() -> session.sayPrivately(said));
    }

    /** Whether the other side fetches the content, and has told that it holds the chunk. */
    boolean hasFetched(ContentId content, ChunkIndex chunk) {
        lock.lock();
        try {
            return outbox.news().isFetchedByThem(content, chunk);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Tells the other side, if it wants to know, of a chunk that is held in addition.
     *
     * @param isCommon see {@link News}
     * @param pauseNanos the least time between two times of telling
     */
    void tellHeldMore(ContentId content, ChunkIndex chunk, boolean isCommon, long pauseNanos) {
        lock.lock();
        try {
            if (!session.isFollowedByThem(content)) return;
            if (isCommon) outbox.news().addCommon(content, chunk, pauseNanos, clock.nanos());
            else outbox.news().addHeldMore(content, List.of(chunk), pauseNanos);
            writer.wake();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void listen(ContentId content, Follower ear) {
        run(() -> {
            if (session.isClosed() || !followers.of(content).isEmpty()) return List.of();
            followers.add(new Following(content, ear, TransportChoice.TCP));
            presentGrant(content, ear.scope());
            return session.follow(content);
        });
    }

    @Override
    public void suggest(ContentId content, List<ChunkIndex> chunks) {
        run(() ->
                session.isFollowedByThem(content) ? List.of(new Action.Send(new Suggest(content, chunks))) : List.of());
    }

    /** Does nothing where the other side does not want to know. */
    @Override
    public void tellHeld(ContentId content) {
        run(() -> {
            if (session.isFollowedByThem(content)) outbox.news().addHeld(content);
            return List.of();
        });
    }

    @Override
    public Scope scopeOf(ContentId content) {
        return grants.scopeOf(content);
    }

    /** Called by the reader before it takes the next frame. */
    void takeGrant(PresentGrant presented) {
        grants.take(presented);
        tellHeld(presented.content());
    }

    /** Called by the reader before it takes the next frame. */
    void takeWithin(Within named) {
        grants.take(named);
        tellHeld(named.file());
    }

    /** Presents this agent's new grant for a scope. */
    void renewGrant(Scope scope) {
        run(() -> {
            followers.inScope(scope).forEach(content -> presentGrant(content, scope));
            return List.of();
        });
    }

    LinkGrants grants() {
        return grants;
    }

    private void presentGrant(ContentId content, Scope scope) {
        if (session.isOpen()) grants.own(content, scope).ifPresent(this::send);
    }

    /** Time has passed. */
    void tick() {
        long nowNanos = clock.nanos();
        run(() -> {
            if (writer.isStalled(nowNanos, settings.writeStall())) {
                return session.close(CloseReason.TIMED_OUT, "the receiver has stopped reading");
            }
            if (!session.isIdle() || !session.isOpen()) idleSinceNanos = nowNanos;
            if (nowNanos - idleSinceNanos >= settings.idle().toNanos()) {
                return session.close(CloseReason.DONE, "the connection was idle");
            }
            tcpLanes.tick(nowNanos);
            scheduler.tick(nowNanos);
            return session.tick(nowNanos);
        });
        if (ending != null && nowNanos - endNanos >= settings.farewell().toNanos()) link.close();
    }

    /** Why the session has closed, once it has. */
    Optional<Action.Close> ending() {
        return Optional.ofNullable(ending);
    }

    void lost(String why) {
        run(() -> session.lost(why));
    }

    /** Called by the reader of the link or of a lane. */
    void take(Frame frame, Route route) throws WireException {
        BlockDecoder.Decoded decoded = decoder.decode(frame);
        deliveries.deliver(queued(() -> session.received(decoded.frame(), clock.nanos())), route, decoded.saving());
    }

    void bidFarewell() {
        followers.bidFarewell(ending.reason(), ending.why());
        owner.ended(this, ending.reason(), ending.why());
        ended.countDown();
    }

    private void served(ServeJob job) {
        session.answered(job.request());
    }

    private void locked(Runnable step) {
        run(() -> {
            step.run();
            return List.of();
        });
    }

    /** Runs a command of the session; what is left to do afterwards never needs the reader. */
    private void run(Supplier<List<Action>> command) {
        queued(command);
    }

    /** Runs the session and queues for the writer what is the writer's. @return all actions */
    private List<Action> queued(Supplier<List<Action>> step) {
        lock.lock();
        try {
            List<Action> actions = step.get();
            queue(actions);
            return actions;
        } finally {
            lock.unlock();
        }
    }

    private void queue(List<Action> actions) {
        for (Action action : actions) {
            switch (action) {
                case Action.Send(Frame frame) -> send(frame);
                case Action.ServeBlocks(Request request, Route route) -> serve(new ServeJob.OfBlocks(request), route);
                case Action.ServeFiles(FilesRequest request) -> serve(new ServeJob.OfFiles(request), request.route());
                case Action.ServeHashes(HashesRequest request) -> serve(new ServeJob.OfHashes(request), Route.LINK);
                case Action.StopServing(int request) -> {
                    outbox.dropJob(request);
                    lane.dropJob(request);
                    tcpLanes.dropJob(request);
                }
                case Action.TakeLaneOffer(LaneOffer offer) -> takeOffer(offer);
                case Action.TakeCompression(AcceptCompression accepted) ->
                    compression.peerAccepts(accepted).ifPresent(this::send);
                case Action.ControlLane(LaneControl control) -> controlLane(control);
                case Action.EndLane(int number) -> lane.ended(number);
                case Action.AnnounceHeld(ContentId content) -> outbox.news().addHeld(content);
                case Action.TellHeld(ContentId content, ChunkSet held) -> {
                    boolean hasLostSome = outbox.news().theyHold(content, held);
                    if (hasLostSome && session.isFollowedByThem(content))
                        outbox.news().addHeld(content);
                }
                case Action.TellHeldMore(ContentId content, List<ChunkIndex> chunks) ->
                    outbox.news().theyHoldMore(content, chunks);
                case Action.TellUnfollowed(ContentId content, Follow.Wish _) -> {
                    if (followers.of(content).isEmpty()) outbox.news().unfollowed(content);
                }
                case Action.Close close -> end(close);
                default -> {} // delivered by the reader
            }
        }
        writer.wake();
    }

    private void send(Frame frame) {
        if (outbox.add(frame)) {
            writer.wake();
        } else {
            queue(session.close(CloseReason.FLOODING, "the send queue is full"));
        }
    }

    private void takeOffer(LaneOffer offer) {
        try {
            lane.offered(offer);
        } catch (WireException e) {
            queue(session.broken(e));
        }
    }

    private void controlLane(LaneControl control) {
        try {
            tcpLanes.received(control);
        } catch (WireException e) {
            queue(session.broken(e));
        }
    }

    private void serve(ServeJob job, Route route) {
        if (tryServe(job, route)) return;
        session.answered(job.request());
        send(writer.busy(job));
    }

    private boolean tryServe(ServeJob job, Route route) {
        if (route.equals(Route.UDP)) return lane.serve(job);
        if (route.isTcpLane()) {
            uploads.ledger()
                    .usedLanes(
                            name,
                            job.content(),
                            tcpLanes(TcpLanes.Direction.OUTBOUND).size());
            return tcpLanes.serve(route, job);
        }
        if (!writer.mayServe(job)) return false;
        outbox.addJob(job);
        return true;
    }

    private void end(Action.Close close) {
        endNanos = clock.nanos();
        ending = close;
        outbox.close();
        lane.close();
        tcpLanes.close();
    }

    void opened(Hello theirs) {
        openedNanos = clock.nanos();
        name = theirs.name();
        owner.opened(this).ifPresent(rejection -> close(rejection.reason(), rejection.why()));
    }

    /** Counts bytes of a content that came, before its follower hears of them. */
    void came(ContentId content, int request, int bytes, Route route) {
        boolean isUdp = route.equals(Route.UDP);
        lock.lock();
        try {
            followers.ofRequest(request).ifPresent(following -> {
                following.came(isUdp, bytes);
                if (route.isTcpLane()) following.usedLanes(scheduler.laneCount());
            });
            long totalBytes = laneBudget.countReceived(bytes);
            if (!isUdp) scheduler.received(content, bytes, totalBytes, clock.nanos());
            if (!isUdp && scheduler.isInTrial()) {
                lane.resumed(); // UDP is compared with TCP at its best
                return;
            }
        } finally {
            lock.unlock();
        }
        lane.came(bytes, isUdp);
    }

    /** What the lanes need of this connection. */
    private final class LaneConnection implements LaneHost {
        @Override
        public void send(Frame frame) {
            PeerConnection.this.send(frame);
        }

        @Override
        public <C extends FrameChannel> RunningLane<C> start(C channel, Route route) {
            Outbox laneOutbox = new Outbox();
            LinkWriter laneWriter = writerFor(channel, laneOutbox);
            new LaneThreads(channel, route, PeerConnection.this).start(laneWriter);
            return new RunningLane<>(channel, laneOutbox, laneWriter);
        }

        @Override
        public void lost(Route route) {
            Thread.ofVirtual()
                    .name("fileswarm-lane-lost")
                    .start(() -> deliveries.deliver(queued(() -> session.laneLost(route)), route));
        }

        @Override
        public long nowNanos() {
            return clock.nanos();
        }
    }

    @Override
    public String toString() {
        return name + " at " + link.remoteAddress();
    }
}
