package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.peer.session.HelloCheck;
import dev.fileswarm.agent.peer.transport.Dialer;
import dev.fileswarm.agent.peer.transport.Lanes;
import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.transport.PendingLimit;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.Hello;
import dev.fileswarm.agent.peer.wire.MirrorFrame;
import dev.fileswarm.agent.peer.wire.PrivateText;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links of this peer, one for each other peer, dialled when they are asked for or accepted, and the uploads over them.
 * Thread-safe.
 */
public final class PeerPool implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PeerPool.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    private final Membership membership;
    private final HelloJudge judge;
    private final Predicate<PeerName> isBlocked;
    private final BiPredicate<PeerName, PeerKey> isRevoked;
    private final PoolListener listener;
    private final PoolSettings settings;
    private final Clock clock;
    private final Lanes lanes;
    private final LaneBudget laneBudget;
    private final SecureRandom random = new SecureRandom();

    private final MirrorCalls mirrorCalls = new MirrorCalls();
    private final UploadLedger ledger;
    private final Leading leading;
    private final ContentSources sources;
    private final Uploads uploads;
    private final LinkTable table;
    private final Dialling dialling;
    private final PendingLimit unopened;
    private final ReconnectLimit reconnects;

    /** Every connection from its start to its end. */
    private final Map<PeerConnection, Opening> connections = new ConcurrentHashMap<>();

    private final Timers.Timer ticks;
    private volatile boolean isClosed;

    /**
     * @param isBlocked whom this peer wants no links with
     * @param isRevoked whether the tracker has revoked the credentials of a name and key
     * @param sources what is shared here; null for a content that is not
     * @param lanes ways for blocks over UDP; {@link Lanes#NONE} for none
     */
    public PeerPool(
            Membership membership,
            Predicate<PeerName> isBlocked,
            BiPredicate<PeerName, PeerKey> isRevoked,
            ContentSources sources,
            Dialer dialer,
            Lanes lanes,
            PoolListener listener,
            PoolSettings settings,
            Clock clock,
            Timers timers) {
        this.membership = membership;
        this.judge = new HelloJudge(membership, isBlocked, isRevoked, clock);
        this.isRevoked = isRevoked;
        this.isBlocked = isBlocked;
        this.lanes = lanes;
        this.listener = listener;
        this.settings = settings;
        this.clock = clock;
        this.ledger = new UploadLedger(listener, clock, settings.uploadPause());
        this.laneBudget = new LaneBudget(ledger::receivers, clock);
        UploadGate gate = new UploadGate(
                settings.maxUploadLinks(),
                connections::size,
                settings.maxReads(),
                settings.readPatience(),
                settings.busyRetry(),
                clock);
        this.uploads = new Uploads(sources, isBlocked, gate, ledger);
        this.sources = sources;
        this.leading = new Leading(membership.name(), clock);
        this.table = new LinkTable(membership.name(), settings);
        this.dialling = new Dialling(dialer, table, this::start);
        this.unopened = new PendingLimit(settings.maxUnopenedLinks());
        this.reconnects = new ReconnectLimit(clock);
        this.ticks = timers.every(TICK, this::tick);
    }

    /**
     * The link to a peer: the one there is, or a new one. Waits for the dialling.
     *
     * @param key the key that has to answer; null for the one that its credential is for
     * @param addresses tried in their order
     * @throws PeerUnavailableException if there is none, saying why
     */
    public RemotePeer connect(PeerName name, PeerKey key, List<PeerAddress> addresses)
            throws PeerUnavailableException, InterruptedException {
        requireOpen(name);
        if (isBlocked.test(name)) {
            throw new PeerUnavailableException(name, CloseReason.BLOCKED, "it is blocked here", null);
        }
        return dialling.connect(name, key, addresses);
    }

    /** Takes over a link or a TCP lane that somebody else dialled. */
    public void accept(Link link) {
        if (isClosed) {
            link.close();
            return;
        }
        if (link.isLane()) {
            table.find(link.remoteKey()).ifPresentOrElse(connection -> connection.acceptLane(link), link::close);
            return;
        }
        AutoCloseable oldest = unopened.begin(link);
        if (oldest != null) ((Link) oldest).close();
        boolean isTooOften = reconnects.isTooOften(link.remoteKey());
        PeerConnection connection = start(link, null, new Opening());
        if (isTooOften) connection.close(CloseReason.FLOODING, "this key connects too often; wait a minute");
    }

    /** The link to a peer, if there is one. */
    public Optional<RemotePeer> find(PeerName name) {
        return table.find(name).map(RemotePeer.class::cast);
    }

    /** Sends what is said privately. @return whether there is a link to that peer with that key */
    public boolean sayPrivately(PeerName name, PeerKey key, PrivateText said) {
        Optional<PeerConnection> link =
                table.find(name).filter(connection -> connection.key().equals(key));
        link.ifPresent(connection -> connection.sayPrivately(said));
        return link.isPresent();
    }

    /** Whether there are as many links as this peer serves. */
    public boolean isFull() {
        return table.all().size() >= settings.maxLinks();
    }

    public MirrorCalls mirrorCalls() {
        return mirrorCalls;
    }

    /** All open links. */
    public List<RemotePeer> peers() {
        return List.copyOf(table.all());
    }

    public List<ActiveUpload> uploads() {
        return ledger.active();
    }

    /** What was sent of contents, to everybody. */
    public long uploadedBytes() {
        return ledger.bytes();
    }

    /** A chunk was verified here: tells the peers that follow the content. */
    public void chunkVerified(ContentId content, Scope scope, ChunkIndex chunk) {
        List<PeerConnection> all = table.all();
        long pauseNanos = NewsPause.nanos(all.size());
        boolean isCommon = NewsPause.isHeardByAll(all.size())
                && all.stream().anyMatch(connection -> connection.hasFetched(content, chunk));
        for (PeerConnection connection : all) {
            if (scope.supplies(connection.scopeOf(content)))
                connection.tellHeldMore(content, chunk, isCommon, pauseNanos);
        }
    }

    /** What is held of a content changed otherwise, or shrank: tells the peers that follow it. */
    public void holdingChanged(ContentId content) {
        table.all().forEach(connection -> connection.tellHeld(content));
    }

    /** This agent's grant for a scope was renewed or revoked: applies that to the open links. */
    public void grantChanged(Scope scope) {
        for (PeerConnection connection : table.all()) {
            connection.renewGrant(scope);
            for (ContentId content : connection.grants().presentedFor(scope)) {
                if (!connection.scopeOf(content).isPrivate()) leading.unfollowed(connection, content);
                connection.tellHeld(content);
            }
        }
    }

    /** The blocks or bans have changed: ends the links that they forbid now. Nobody is told of a block by that. */
    public void blocksChanged() {
        for (PeerConnection connection : table.all()) {
            if (isBlocked.test(connection.name())) {
                connection.closeSilently(CloseReason.BLOCKED, connection.name() + " is blocked here");
            } else if (isRevoked.test(connection.name(), connection.key())) {
                connection.close(CloseReason.CREDENTIAL, HelloJudge.REVOKED);
            }
        }
    }

    /** Says goodbye to all, and waits a little for it to arrive. */
    @Override
    public void close() {
        isClosed = true;
        ticks.cancel();
        List<PeerConnection> all = new ArrayList<>(connections.keySet());
        all.forEach(connection -> connection.close(CloseReason.SHUTTING_DOWN, "this peer is shutting down"));
        long deadlineNanos = clock.nanos() + settings.farewell().toNanos();
        all.forEach(connection -> connection.awaitEnd(deadlineNanos));
        all.forEach(PeerConnection::abort);
    }

    /** Links that have not ended yet, open or not. */
    int connectionCount() {
        return connections.size();
    }

    private Opening start(Link link, PeerName expected) {
        Opening opening = new Opening();
        start(link, expected, opening);
        return opening;
    }

    private PeerConnection start(Link link, PeerName expected, Opening opening) {
        HelloCheck check = hello -> judge.check(hello, link.remoteKey(), expected)
                .or(() -> table.checkPlace(hello.name(), link.isDialled()));
        LinkGrants grants = new LinkGrants(membership, link.remoteKey(), clock);
        PeerConnection connection = new PeerConnection(
                link,
                lanes,
                laneBudget,
                hello(),
                check,
                grants,
                uploads,
                new ConnectionOwner(opening, link),
                settings,
                clock);
        connections.put(connection, opening);
        connection.start();
        if (isClosed) connection.close(CloseReason.SHUTTING_DOWN, "this peer is shutting down");
        return connection;
    }

    private Hello hello() {
        byte[] bytes = new byte[Hello.RANDOM_BYTES];
        random.nextBytes(bytes);
        return new Hello(
                Hello.LOWEST_VERSION,
                Hello.HIGHEST_VERSION,
                membership.trackerId(),
                membership.name(),
                membership.credential().get(),
                bytes,
                settings.software());
    }

    private void tick() {
        giveUpStranded();
        connections.keySet().forEach(PeerConnection::tick);
        ledger.tick();
        leading.tick();
    }

    /** Else they would be kept until their silence is long enough, and whoever fetches over them would wait. */
    private void giveUpStranded() {
        List<PeerConnection> stranded =
                connections.keySet().stream().filter(PeerConnection::isStranded).toList();
        if (stranded.isEmpty()) return;
        stranded.forEach(connection -> connection.giveUp("this machine has left the network that the connection used"));
        listener.networkLeft();
    }

    private void requireOpen(PeerName name) throws PeerUnavailableException {
        if (isClosed) {
            throw new PeerUnavailableException(name, CloseReason.SHUTTING_DOWN, "this peer is shutting down", null);
        }
    }

    /** Follows one connection from its start to its end. */
    private final class ConnectionOwner implements PeerConnection.Owner {
        private final Opening opening;
        private final Link link;
        private boolean wasOpened; // the reader's

        ConnectionOwner(Opening opening, Link link) {
            this.opening = opening;
            this.link = link;
        }

        @Override
        public Optional<HelloCheck.Rejection> opened(PeerConnection connection) {
            unopened.end(link);
            mirrorCalls.opened(connection);
            LinkTable.Admission admission = table.admit(connection);
            admission
                    .replaced()
                    .ifPresent(older -> older.close(
                            LinkTable.duplicate().reason(),
                            LinkTable.duplicate().why()));
            if (admission.rejection().isPresent()) return admission.rejection();
            wasOpened = true;
            log.info("Link {} {} is open", connection.isDialled() ? "to" : "from", connection);
            listener.linkOpened(connection, connection.isDialled());
            opening.opened(connection);
            dialling.opened(connection);
            return Optional.empty();
        }

        @Override
        public void followed(PeerConnection connection, ContentId content) {
            ContentSource source = uploads.source(content, connection.grants().accessTo(content));
            if (source != null && source.held().isComplete())
                leading.followed(connection, content, source.seedingOrder());
            listener.followed(connection, content);
        }

        @Override
        public void asked(PeerConnection connection, Request request) {
            leading.asked(connection.name(), request.content(), request.run().chunk());
        }

        @Override
        public void unfollowed(PeerConnection connection, ContentId content, Follow.Wish why) {
            leading.unfollowed(connection, content);
            ledger.unfollowed(connection.name(), content, why);
            if (why == Follow.Wish.BAD_DATA)
                uploads.doubted(connection.name(), content, connection.grants().accessTo(content));
            connection.grants().forget(content);
        }

        @Override
        public void toldMirror(PeerConnection connection, MirrorFrame frame) {
            mirrorCalls.received(connection, frame);
        }

        @Override
        public void toldPrivately(PeerConnection connection, PrivateText said) {
            listener.toldPrivately(connection, said);
        }

        @Override
        public void ended(PeerConnection connection, CloseReason reason, String why) {
            unopened.end(link);
            leading.ended(connection);
            table.remove(connection);
            mirrorCalls.ended(connection);
            connections.remove(connection);
            opening.ended(reason, why);
            if (!wasOpened) {
                log.debug("No link with {}: {} ({})", connection.address(), why, reason);
                return;
            }
            log.info("Link with {} is closed: {} ({})", connection, why, reason);
            ledger.linkClosed(connection.name(), why);
            listener.linkClosed(connection, reason, why);
        }
    }
}
