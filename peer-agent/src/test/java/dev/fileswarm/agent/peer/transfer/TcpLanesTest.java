package dev.fileswarm.agent.peer.transfer;

import static dev.fileswarm.agent.peer.transfer.TcpLanes.Direction.INBOUND;
import static dev.fileswarm.agent.peer.transfer.TcpLanes.Direction.OUTBOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.peer.transport.tcp.TcpSettings;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TCP lanes between whole peers. */
class TcpLanesTest extends LaneFixture {
    private final HeldUpSource heldUp = new HeldUpSource(2, CHUNKS * CHUNK_BYTES);
    private TestPeer holder;
    private TestPeer receiver;
    private PeerConnection link;

    @BeforeEach
    void start() throws IOException {
        holder = peer("holder");
        receiver = peer("receiver");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eightLanesReadOnTheirOwnThreadsWhicheverSideDialled(boolean holderDials) throws Exception {
        if (holderDials) {
            holder.connect(receiver);
            receiver.linkTo("holder");
        }
        follow(heldUp, 8);

        List<Integer> requests = requestAll();
        heldUp.letThrough.release(CHUNKS);

        assertAllArrive(heldUp, requests);
        assertThat(link.isDialled()).isNotEqualTo(holderDials);
        assertThat(Set.copyOf(heldUp.readers)).hasSize(9);
        assertThat(link.carried(follower)).hasToString("8388608 bytes over TCP with 8 lanes");
    }

    @Test
    void aSurplusLaneAnswersItsRequestsBeforeItEnds() throws Exception {
        follow(heldUp, 2);
        List<Integer> requests = requestAll();

        link.resizeLanes(0);
        heldUp.letThrough.release(CHUNKS);

        assertAllArrive(heldUp, requests);
        link.tick();
        awaitNoLanes();
    }

    @Test
    void idleLanesEnd() throws Exception {
        follow(source, 1);
        clock.advance(LaneScheduler.IDLE_TIMEOUT);
        link.tick();
        awaitNoLanes();
    }

    @Test
    void aStalledLaneReturnsItsRequests() throws Exception {
        follow(heldUp, 1);
        int stalled = link.request(follower, chunk(0));
        link.tick();

        clock.advance(LaneScheduler.STALL_TIMEOUT.multipliedBy(2));
        link.tick();

        assertThat(follower.next()).isEqualTo("busy " + stalled);
        awaitNoLanes();
        heldUp.letThrough.release(2);
        assertThat(fetch(0)).isEqualTo(bytesOf(heldUp, 0));
    }

    @Test
    void lanesUseTheAgentsBandwidthLimits() throws Exception {
        follow(source, 2);

        assertAllArrive(source, requestAll());

        assertThat(holder.traffic.up().totalBytes()).isGreaterThan(source.bytes.length);
        assertThat(receiver.traffic.down().totalBytes()).isGreaterThan(source.bytes.length);
    }

    @Test
    void underAnUploadLimitLanesEndWhenASecondPeerIsServed() throws Exception {
        holder.traffic.up().limitBytesPerSecond(1L << 30);
        follow(source, 2);
        fetch(0);
        fetch(1);
        assertThat(holder.pool.uploads().getFirst().carried().tcpLanes()).isEqualTo(2);

        RemotePeer second = peer("second").connect(holder);
        RecordingFollower other = new RecordingFollower();
        second.follow(source.content(), other, TransportChoice.AUTO);
        second.request(other, chunk(0));

        awaitNoLanes();
    }

    @Test
    void lanesTakeNoPlaceFromOtherMachinesAtTheSameAddress() throws Exception {
        TcpSettings tcp = TestPeer.PATIENT;
        holder = peer(
                "holder", new TcpSettings(tcp.connectTimeout(), tcp.handshakeTimeout(), tcp.maxPendingHandshakes(), 2));
        follow(source, 1);

        peer("neighbor").connect(holder);

        assertThatThrownBy(() -> peer("third").connect(holder)).isInstanceOf(PeerUnavailableException.class);
    }

    private void follow(MemorySource content, int lanes) throws Exception {
        holder.share(content);
        link = receiver.connect(holder);
        link.follow(content.content(), follower, TransportChoice.AUTO);
        assertThat(follower.next()).startsWith("holds");
        receiver.openLanes(holder, lanes);
    }

    private byte[] fetch(int chunk) throws InterruptedException {
        int request = link.request(follower, chunk(chunk));
        assertThat(follower.next()).isEqualTo("blocks " + request);
        return follower.data.remove(request).toByteArray();
    }

    private List<Integer> requestAll() {
        return IntStream.range(0, CHUNKS)
                .mapToObj(index -> link.request(follower, chunk(index)))
                .toList();
    }

    private void assertAllArrive(MemorySource content, List<Integer> requests) throws InterruptedException {
        for (int chunk = 0; chunk < CHUNKS; chunk++) assertThat(follower.next()).startsWith("blocks");
        for (int chunk = 0; chunk < CHUNKS; chunk++)
            assertThat(follower.dataOf(requests.get(chunk))).isEqualTo(bytesOf(content, chunk));
    }

    private void awaitNoLanes() {
        await().until(() -> link.tcpLanes(INBOUND).isEmpty()
                && holder.linkTo("receiver").tcpLanes(OUTBOUND).isEmpty());
        assertThat(link.isOpen()).isTrue();
    }
}
