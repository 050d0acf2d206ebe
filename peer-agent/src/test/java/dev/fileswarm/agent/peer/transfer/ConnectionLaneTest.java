package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.FrameChannel;
import dev.fileswarm.agent.peer.transport.Lane;
import dev.fileswarm.agent.peer.transport.LaneFigures;
import dev.fileswarm.agent.peer.transport.LaneListener;
import dev.fileswarm.agent.peer.transport.Lanes;
import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.LaneOffer;
import dev.fileswarm.agent.peer.wire.LaneRequest;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** When requests go out: the other side, its lane and what comes on it are told one by one. */
class ConnectionLaneTest {
    private static final PeerAddress REMOTE = new PeerAddress("10.0.0.2", 4_000, 4_000);
    private static final long SECOND = 1_000_000_000L;
    private static final Request REQUEST = new Request(
            1,
            new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(1)),
            new BlockRun(new ChunkIndex(0), 0, 1));

    private final List<Frame> sent = new ArrayList<>();
    private LaneListener listener;
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isLost;
    private int lanesInUse;
    private long nowNanos;
    private long leastRttNanos = 1;
    private final ConnectionLane lane =
            new ConnectionLane(new ScriptedLink(), new ScriptedLanes(), lock, new ScriptedConnection());

    private void agree() throws Exception {
        assertThat(lane.bringAbout()).isTrue();
        lane.offered(new LaneOffer(1, 4_001, new byte[LaneOffer.RANDOM_BYTES]));
        sent.clear();
    }

    @Test
    void a_request_waits_until_something_comes_on_the_lane() throws Exception {
        agree();
        lane.request(REQUEST.request(), new LaneRequest(REQUEST));
        assertThat(sent).isEmpty();

        listener.heard();
        assertThat(sent).containsExactly(new LaneRequest(REQUEST));
    }

    @Test
    void later_requests_go_out_at_once_before_it_is_known_that_this_sides_datagrams_arrive() throws Exception {
        agree();
        listener.heard();
        lane.request(REQUEST.request(), new LaneRequest(REQUEST));
        assertThat(sent).containsExactly(new LaneRequest(REQUEST));
        assertThat(lane.isOpen()).isFalse();

        listener.opened();
        assertThat(lane.isOpen()).isTrue();
    }

    @Test
    void a_request_that_was_cancelled_while_it_waited_is_not_sent() throws Exception {
        agree();
        lane.request(REQUEST.request(), new LaneRequest(REQUEST));
        lane.cancelled(REQUEST.request());
        listener.heard();
        assertThat(sent).isEmpty();
    }

    @Test
    void requests_are_lost_where_nothing_comes() throws Exception {
        agree();
        lane.request(REQUEST.request(), new LaneRequest(REQUEST));
        listener.ended("no way through");
        await().until(() -> isLost);
        assertThat(sent).noneMatch(LaneRequest.class::isInstance);
        assertThat(lane.bringAbout()).as("so soon after it failed").isFalse();
    }

    @Test
    void a_lane_whose_fresh_keys_are_refused_is_closed() throws Exception {
        agree();
        assertThat(lanesInUse).isOne();
        lane.offered(new LaneOffer(2, 0, new byte[LaneOffer.RANDOM_BYTES]));
        assertThat(lanesInUse).isZero();
    }

    @Test
    void that_nothing_gets_through_is_a_line_of_the_log_and_that_a_lane_ends_is_not() throws Exception {
        try (LoggedWarnings log = new LoggedWarnings(ConnectionLane.class)) {
            agree();
            listener.heard();
            listener.opened();
            listener.ended("not needed any more");
            assertThat(log.about(REMOTE.host())).isEmpty();

            ConnectionLane other =
                    new ConnectionLane(new ScriptedLink(), new ScriptedLanes(), lock, new ScriptedConnection());
            other.bringAbout();
            other.offered(new LaneOffer(1, 4_001, new byte[LaneOffer.RANDOM_BYTES]));
            listener.ended("no datagram gets through");
            assertThat(log.about(REMOTE.host()))
                    .singleElement()
                    .asString()
                    .contains("No UDP with", "no datagram gets through");
        }
    }

    @Test
    void on_a_long_link_a_lane_is_tried_after_seconds_of_tcp() {
        leastRttNanos = SECOND / 20;
        while (!lane.isFor(TransportChoice.AUTO) && sent.isEmpty() && nowNanos < 10 * SECOND) {
            nowNanos += SECOND / 100;
            lane.came(1_000, false);
        }
        assertThat(sent).singleElement().isInstanceOf(LaneOffer.class);
        assertThat(nowNanos).isBetween(2 * SECOND, 5 * SECOND);
    }

    @Test
    void on_a_short_link_no_lane_is_tried_however_long_blocks_come() {
        for (; nowNanos < 10 * SECOND; nowNanos += SECOND / 100) {
            lane.came(1_000, false);
            assertThat(lane.isFor(TransportChoice.AUTO)).isFalse();
        }
        assertThat(sent).isEmpty();
        assertThat(lane.isFor(TransportChoice.UDP))
                .as("whoever insists gets one")
                .isTrue();
    }

    private final class ScriptedConnection implements LaneHost {
        @Override
        public void send(Frame frame) {
            sent.add(frame);
        }

        @Override
        public <C extends FrameChannel> RunningLane<C> start(C started, Route route) {
            Outbox outbox = new Outbox();
            return new RunningLane<>(
                    started,
                    outbox,
                    new LinkWriter(
                            started, lock, outbox, null, null, _ -> Access.PUBLIC, null, job -> {}, Clock.system()));
        }

        @Override
        public void lost(Route route) {
            isLost = true;
        }

        @Override
        public long nowNanos() {
            return nowNanos;
        }
    }

    private final class ScriptedLanes implements Lanes {
        @Override
        public int port() {
            return 4_001;
        }

        @Override
        public Lane open(byte[] material, boolean isDialler, PeerAddress remote, LaneListener told) {
            listener = told;
            lanesInUse++;
            return new SilentLane();
        }
    }

    private static class SilentChannel {
        public PeerAddress remoteAddress() {
            return REMOTE;
        }

        public Frame receive() {
            return null;
        }

        public int frameBytes() {
            return 1;
        }

        public void send(Frame frame) {}

        public void flush() {}

        public void finish() {}

        public void close() {}
    }

    private final class SilentLane extends SilentChannel implements Lane {
        @Override
        public void close() {
            lanesInUse--;
        }

        @Override
        public void renew(byte[] material, boolean isKnownThere) {}

        @Override
        public LaneFigures figures() {
            return new LaneFigures(0, 0, 0, 0, 0, 0, 0);
        }
    }

    private final class ScriptedLink extends SilentChannel implements Link {
        @Override
        public PeerKey remoteKey() {
            return PeerKey.of(new byte[PeerKey.BYTES]);
        }

        @Override
        public boolean isDialled() {
            return true;
        }

        @Override
        public OptionalLong leastRttNanos() {
            return OptionalLong.of(leastRttNanos);
        }

        @Override
        public boolean isLane() {
            return false;
        }

        @Override
        public Link dialLane() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isUploadLimited() {
            return false;
        }

        @Override
        public void drain() {}

        @Override
        public byte[] exportKeys(byte[] context, int length) {
            return new byte[length];
        }
    }
}
