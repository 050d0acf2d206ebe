package dev.fileswarm.agent.peer.transfer;

import static dev.fileswarm.agent.peer.transfer.TcpLanes.Direction.INBOUND;
import static dev.fileswarm.agent.peer.transfer.TcpLanes.Direction.OUTBOUND;
import static dev.fileswarm.agent.peer.wire.LaneControl.Step.ACCEPT;
import static dev.fileswarm.agent.peer.wire.LaneControl.Step.END;
import static dev.fileswarm.agent.peer.wire.LaneControl.Step.JOIN;
import static dev.fileswarm.agent.peer.wire.LaneControl.Step.OPEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.tcp.RawTls;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.Busy;
import dev.fileswarm.agent.peer.wire.Cancel;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Hello;
import dev.fileswarm.agent.peer.wire.LaneControl;
import dev.fileswarm.agent.peer.wire.LaneRequest;
import dev.fileswarm.agent.peer.wire.Ping;
import dev.fileswarm.agent.peer.wire.Pong;
import dev.fileswarm.agent.peer.wire.Refuse;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mallory is a member with a link to Bob, and plays the other end of TCP lanes frame by frame. */
@Tag("slow")
@Tag("transfers")
class HostileLanesTest extends LaneFixture {
    private static final Route LANE = Route.tcpLane(2);

    private final PeerIdentity mallory = PeerIdentity.generate();
    private TestPeer bob;
    private RawTls link;

    @BeforeEach
    void start() throws Exception {
        bob = peer("bob");
        bob.share(source);
        link = greet(RawTls.connect(mallory, bob.address().tcpPort()), "mallory", mallory);
    }

    @Test
    void aLaneNeedsTheKeyOfItsLinkAndAPendingId() throws Exception {
        PeerIdentity carol = PeerIdentity.generate();
        RawTls carolsLink = greet(RawTls.connect(carol, bob.address().tcpPort()), "carol", carol);
        assertThat(propose(carolsLink, Route.tcpLane(3))).isEqualTo(ACCEPT);
        assertThat(propose(link, LANE)).isEqualTo(ACCEPT);

        assertClosedAfter(dial(PeerIdentity.generate()), new LaneControl(JOIN, LANE));
        assertClosedAfter(dial(carol), new LaneControl(JOIN, LANE));
        assertClosedAfter(dial(mallory), new LaneControl(JOIN, Route.tcpLane(3)));
        assertClosedAfter(dial(mallory), request(1));

        RawTls lane = join();
        assertThat(propose(link, Route.tcpLane(4))).isEqualTo(ACCEPT);
        assertClosedAfter(dial(mallory), new LaneControl(JOIN, LANE));
        link.send(new LaneRequest(LANE, request(1)));
        assertThat(lane.next()).isEqualTo(new Blocks(1, 0, ByteBuffer.wrap(bytesOf(source, 0))));
    }

    @Test
    void aDialledLaneThatAnotherKeyAnswersGetsNothing() throws Exception {
        PeerIdentity carol = PeerIdentity.generate();
        ServerSocketChannel server =
                closeLater(ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        PeerAddress address = new PeerAddress("127.0.0.1", server.socket().getLocalPort(), 0);
        Thread.ofVirtual()
                .start(new FutureTask<>(() -> bob.pool.connect(new PeerName("carol"), carol.key(), List.of(address))));
        RawTls carolsLink = greet(RawTls.accept(carol, server.accept()), "carol", carol);

        carolsLink.send(new LaneControl(OPEN, LANE));

        assertClosedAfter(closeLater(RawTls.accept(mallory, server.accept())));
        assertThat(next(carolsLink, LaneControl.class)).isEqualTo(new LaneControl(END, LANE));
    }

    @Test
    void aBlockedPeerIsRefusedOnItsLaneAndThenLosesIt() throws Exception {
        RawTls lane = openLane();

        bob.blocked.add(new PeerName("mallory"));
        link.send(new LaneRequest(LANE, request(1)));
        assertThat(((Refuse) lane.next()).reason()).isEqualTo(RefuseReason.BLOCKED);

        bob.pool.blocksChanged();
        assertClosedAfter(lane);
    }

    @Test
    void aNinthLaneIsDeclined() throws Exception {
        for (int id = 10; id < 18; id++)
            assertThat(propose(link, Route.tcpLane(id))).isEqualTo(ACCEPT);
        assertThat(propose(link, LANE)).isEqualTo(END);
    }

    @Test
    void endedLanesFreeTheirPlacesUntilTheyOpenTooOften() throws Exception {
        for (int i = 0; i < ReconnectLimit.BURST; i++) {
            assertThat(propose(link, LANE)).isEqualTo(ACCEPT);
            link.send(new LaneControl(END, LANE));
        }
        assertThat(propose(link, LANE)).isEqualTo(END);
    }

    @Test
    void unusedLanesAndSilentConnectionsTimeOut() throws Exception {
        RawTls unused = openLane();
        assertThat(propose(link, Route.tcpLane(3))).isEqualTo(ACCEPT);
        RawTls silent = dial(mallory);

        clock.advance(TcpLanes.IDLE_TIMEOUT);

        assertClosedAfter(unused);
        assertClosedAfter(silent);
    }

    @Test
    void aRequestForAnUnknownLaneIsBusy() throws Exception {
        assertThat(link.send(new LaneRequest(LANE, request(1))).next()).isInstanceOf(Busy.class);
    }

    static List<Frame> framesThatNoLaneTakes() {
        return List.of(new Ping(1), new Blocks(9, 0, ByteBuffer.allocate(1)), new LaneControl(JOIN, LANE));
    }

    @ParameterizedTest
    @MethodSource("framesThatNoLaneTakes")
    void aProtocolErrorOnALaneEndsTheLink(Frame frame) throws Exception {
        assertClosedAfter(openLane(), frame);
        assertThat(link.farewell()).startsWith("PROTOCOL_ERROR");
    }

    @Test
    void aLaneThatBreaksWithinAnAnswerReturnsTheRequest() throws Exception {
        PeerConnection bobsLink = bob.linkTo("mallory");
        bobsLink.follow(source.content(), follower, TransportChoice.AUTO);
        bobsLink.resizeLanes(1);
        RawTls lane = dial(mallory)
                .send(new LaneControl(JOIN, next(link, LaneControl.class).lane()));
        await().until(() -> !bobsLink.tcpLanes(INBOUND).isEmpty());
        int request = bobsLink.request(follower, chunk(0));

        lane.send(new Blocks(request, 0, ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES)));
        await().until(() -> follower.data.containsKey(request));
        lane.send(new byte[] {0, 0, 1, 0, 8, 0}).close();

        assertThat(follower.next()).isEqualTo("busy " + request);
        assertThat(next(link, Cancel.class).request()).isEqualTo(request);
        int again = bobsLink.request(follower, chunk(0));
        assertThat(next(link, Request.class).request()).isEqualTo(again);
    }

    /** Mallory ignores proposals, as an earlier release does. */
    @ParameterizedTest
    @CsvSource({"0, 2", "1, 0"})
    void onlyALargeContentGetsProposalsAndRequestsDoNotWaitForThem(int bytesBelowMinimum, int proposals)
            throws Exception {
        ContentId content = new ContentId(
                source.content().root(), ChunkLayout.standard(LaneScheduler.MIN_CONTENT_BYTES - bytesBelowMinimum));
        PeerConnection bobsLink = bob.linkTo("mallory");
        bobsLink.follow(content, follower, TransportChoice.AUTO);
        int requests = 120;

        for (int i = 0; i < requests; i++) {
            clock.advance(Duration.ofMillis(10));
            int request = bobsLink.request(follower, chunk(0));
            link.send(new Blocks(request, 0, ByteBuffer.allocate(CHUNK_BYTES)));
            assertThat(follower.next()).isEqualTo("blocks " + request);
            follower.data.clear();
        }

        List<Frame> sent = framesSoFar();
        assertThat(sent).filteredOn(LaneControl.class::isInstance).hasSize(proposals);
        assertThat(sent).filteredOn(Request.class::isInstance).hasSize(requests);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void stepsInAnyOrderKeepTheLimitAndTheLink(long seed) throws Exception {
        Random random = new Random(seed);
        for (int step = 1; step <= 200; step++) {
            Route route = Route.tcpLane(2L + random.nextInt(12));
            switch (random.nextInt(8)) {
                case 0, 1 -> link.send(new LaneControl(END, route)).send(new LaneControl(OPEN, route));
                case 2 -> link.send(new LaneControl(random.nextBoolean() ? ACCEPT : END, route));
                case 3 -> answerTo(dial(mallory), new LaneControl(JOIN, route));
                case 4 -> link.send(new Cancel(random.nextInt(step)));
                default -> link.send(new LaneRequest(route, request(step)));
            }
            assertThat(bob.linkTo("mallory").tcpLanes(OUTBOUND)).hasSizeLessThanOrEqualTo(LaneControl.MAX_LANES);
        }
        assertThat(next(link.send(request(0)), Blocks.class).request()).isZero();
    }

    private RawTls greet(RawTls raw, String name, PeerIdentity identity) throws Exception {
        String credential = cluster.credential(name, identity.key());
        raw.send(new Hello(1, 1, cluster.trackerId, new PeerName(name), credential, new byte[16], "hostile/1"));
        next(raw.send(new Ping(0)).send(new Pong(0)), Pong.class);
        return closeLater(raw);
    }

    private static LaneControl.Step propose(RawTls on, Route lane) throws Exception {
        return next(on.send(new LaneControl(OPEN, lane)), LaneControl.class).step();
    }

    private RawTls dial(PeerIdentity identity) throws IOException {
        return closeLater(RawTls.connectLane(identity, bob.address().tcpPort()));
    }

    private RawTls join() throws Exception {
        RawTls lane = dial(mallory).send(new LaneControl(JOIN, LANE));
        assertThat(lane.next()).isEqualTo(new LaneControl(JOIN, LANE));
        return lane;
    }

    private RawTls openLane() throws Exception {
        assertThat(propose(link, LANE)).isEqualTo(ACCEPT);
        return join();
    }

    private Request request(int number) {
        return new Request(number, source.content(), chunk(0));
    }

    private List<Frame> framesSoFar() throws Exception {
        List<Frame> frames = new ArrayList<>();
        link.send(new Ping(1));
        do {
            frames.add(next(link, Frame.class));
        } while (!(frames.getLast() instanceof Pong));
        return frames;
    }

    private static <F extends Frame> F next(RawTls raw, Class<F> type) throws Exception {
        for (Frame frame = raw.next(); frame != null; frame = raw.next()) {
            if (type.isInstance(frame)) return type.cast(frame);
        }
        throw new AssertionError("closed before " + type.getSimpleName());
    }

    private static void assertClosedAfter(RawTls raw, Frame... frames) throws WireException {
        assertThat(answerTo(raw, frames)).isEmpty();
    }

    /** Empty if Bob closes or resets the connection. */
    private static Optional<Frame> answerTo(RawTls raw, Frame... frames) throws WireException {
        try {
            for (Frame frame : frames) raw.send(frame);
            return Optional.ofNullable(raw.next());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
