package dev.fileswarm.agent.peer.transfer;

import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.StallFreeClock;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.peer.transport.Lanes;
import dev.fileswarm.agent.peer.transport.Listener;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.Traffic;
import dev.fileswarm.agent.peer.transport.tcp.TcpSettings;
import dev.fileswarm.agent.peer.transport.tcp.TcpTransport;
import dev.fileswarm.agent.peer.transport.udp.DatagramSettings;
import dev.fileswarm.agent.peer.transport.udp.DatagramTransport;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** A whole peer as far as links go, on loopback. */
final class TestPeer implements AutoCloseable {
    /** The transport measures these time-outs in real time. No test waits for them. */
    static final TcpSettings PATIENT = new TcpSettings(
            Duration.ofMinutes(10),
            Duration.ofMinutes(10),
            TcpSettings.standard().maxPendingHandshakes(),
            TcpSettings.standard().maxPerAddress());

    final String name;
    final PeerIdentity identity;
    final Set<PeerKey> revoked = ConcurrentHashMap.newKeySet();
    final Set<PeerName> blocked = ConcurrentHashMap.newKeySet();
    final Map<ContentId, ContentSource> sources = new ConcurrentHashMap<>();
    final Map<ContentId, FilesById> artifacts = new ConcurrentHashMap<>();
    final RecordingPoolListener events = new RecordingPoolListener();

    volatile Scope scope = Scope.PUBLIC;
    final Map<ContentId, Scope> otherScopes = new ConcurrentHashMap<>();
    final PeerPool pool;
    final DatagramTransport lanes;
    final Traffic traffic;
    private final Timers timers;
    private final Listener listener;

    TestPeer(TestCluster cluster, String name, Path folder) throws IOException {
        this(cluster, name, folder, PeerIdentity.generate(), PoolSettings.standard("test", Compression.AUTO));
    }

    TestPeer(TestCluster cluster, String name, Path folder, PeerIdentity identity, PoolSettings settings)
            throws IOException {
        this(cluster.membership(name, identity), folder, identity, settings);
    }

    TestPeer(Membership membership, Path folder, PeerIdentity identity, PoolSettings settings) throws IOException {
        this(membership, folder, identity, settings, PATIENT);
    }

    TestPeer(TestCluster cluster, String name, Path folder, DatagramSettings lanes) throws IOException {
        this(cluster, name, folder, PeerIdentity.generate(), lanes, UnaryOperator.identity());
    }

    TestPeer(Membership membership, Path folder, PeerIdentity identity, PoolSettings settings, TcpSettings tcpSettings)
            throws IOException {
        this(membership, folder, identity, settings, tcpSettings, new StallFreeClock());
    }

    /** @param clock the pool's; the transports have their own */
    TestPeer(
            Membership membership,
            Path folder,
            PeerIdentity identity,
            PoolSettings settings,
            TcpSettings tcpSettings,
            Clock clock)
            throws IOException {
        this(
                membership,
                folder,
                identity,
                settings,
                tcpSettings,
                DatagramSettings.standard(),
                UnaryOperator.identity(),
                clock);
    }

    /** @param network what lies between this peer's lanes and the others' */
    TestPeer(TestCluster cluster, String name, Path folder, UnaryOperator<Lanes> network) throws IOException {
        this(cluster, name, folder, PeerIdentity.generate(), DatagramSettings.standard(), network);
    }

    private TestPeer(
            TestCluster cluster,
            String name,
            Path folder,
            PeerIdentity identity,
            DatagramSettings lanes,
            UnaryOperator<Lanes> network)
            throws IOException {
        this(
                cluster.membership(name, identity),
                folder,
                identity,
                PoolSettings.standard("test", Compression.AUTO),
                PATIENT,
                lanes,
                network,
                new StallFreeClock());
    }

    private TestPeer(
            Membership membership,
            Path folder,
            PeerIdentity identity,
            PoolSettings settings,
            TcpSettings tcpSettings,
            DatagramSettings laneSettings,
            UnaryOperator<Lanes> network,
            Clock clock)
            throws IOException {
        this.name = membership.name().value();
        this.identity = identity;
        this.timers = Timers.start("test-timers-" + name);
        Clock ofTransports = new StallFreeClock();
        this.traffic = new Traffic(ofTransports);
        TcpTransport transport = new TcpTransport(identity, tcpSettings, timers, traffic);
        this.lanes =
                DatagramTransport.open(InetAddress.getLoopbackAddress(), 0, 0, laneSettings, ofTransports, traffic);
        this.pool = new PeerPool(
                membership,
                blocked::contains,
                (_, key) -> revoked.contains(key),
                new ContentSources() {
                    @Override
                    public ContentSource find(ContentId content, Scope reader) {
                        return otherScopes.getOrDefault(content, scope).supplies(reader) ? sources.get(content) : null;
                    }

                    @Override
                    public Optional<FilesById> filesOf(ContentId artifact, Scope reader, PeerKey key) {
                        return Optional.ofNullable(artifacts.get(artifact)).filter(_ -> scope.supplies(reader));
                    }
                },
                transport,
                network.apply(lanes),
                events,
                settings,
                clock,
                timers);
        this.listener = transport.listen(InetAddress.getLoopbackAddress(), 0, 0, pool::accept);
    }

    PeerAddress address() {
        return new PeerAddress("127.0.0.1", listener.port(), 0);
    }

    PeerConnection connect(TestPeer other) throws Exception {
        return (PeerConnection) pool.connect(new PeerName(other.name), other.identity.key(), List.of(other.address()));
    }

    /** The link to a peer, once it is open at this end. */
    PeerConnection linkTo(String other) {
        await().until(() -> pool.find(new PeerName(other)).isPresent());
        return (PeerConnection) pool.find(new PeerName(other)).orElseThrow();
    }

    /** Opens TCP lanes for answers from a linked peer, without waiting for the tuner. */
    void openLanes(TestPeer holder, int count) {
        PeerConnection link = linkTo(holder.name);
        link.resizeLanes(count);
        await().until(() -> link.tcpLanes(TcpLanes.Direction.INBOUND).size() == count);
    }

    void share(ContentSource source) {
        sources.put(source.content(), source);
    }

    @Override
    public void close() {
        listener.close();
        pool.close();
        lanes.close();
        timers.close();
    }
}
