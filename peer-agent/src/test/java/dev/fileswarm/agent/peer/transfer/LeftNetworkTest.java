package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.StallFreeClock;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.peer.transport.Lanes;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.Traffic;
import dev.fileswarm.agent.peer.transport.tcp.TcpTransport;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A machine that changes networks: its connections stay open, though nothing comes over them any more. */
@Timeout(60)
class LeftNetworkTest {
    private static final PeerName BOB = new PeerName("bob");

    @TempDir
    Path folder;

    private final TestCluster cluster = new TestCluster("cluster-1");
    private final RecordingPoolListener events = new RecordingPoolListener();
    private final Timers timers = Timers.start("test-timers-alice");
    private final AtomicInteger looks = new AtomicInteger();
    private volatile boolean isAddressOurs = true;
    private TestPeer bob;
    private PeerPool pool;

    @BeforeEach
    void start() throws IOException {
        bob = new TestPeer(cluster, "bob", folder);
        PeerIdentity identity = PeerIdentity.generate();
        TcpTransport transport =
                new TcpTransport(identity, TestPeer.PATIENT, timers, new Traffic(Clock.system()), address -> look());
        pool = new PeerPool(
                cluster.membership("alice", identity),
                name -> false,
                (_, _) -> false,
                (_, _) -> null,
                transport,
                Lanes.NONE,
                events,
                PoolSettings.standard("test", Compression.AUTO),
                new StallFreeClock(),
                timers);
    }

    @AfterEach
    void end() {
        pool.close();
        bob.close();
        timers.close();
    }

    private boolean look() {
        boolean answer = isAddressOurs; // a test changes it as soon as the look is counted
        looks.incrementAndGet();
        return answer;
    }

    private void connect() throws Exception {
        pool.connect(BOB, bob.identity.key(), List.of(bob.address()));
    }

    @Test
    void links_from_an_address_that_it_has_no_longer_are_lost_at_once() throws Exception {
        connect();
        await().until(() -> looks.get() > 0);
        assertThat(pool.peers()).hasSize(1);

        isAddressOurs = false;
        await().until(() -> events.lines.size() == 3);
        assertThat(events.lines).containsExactlyInAnyOrder("opened bob", "left the network", "closed bob LOST");
    }

    @Test
    void links_from_an_address_that_no_interface_ever_had_stay() throws Exception {
        isAddressOurs = false;
        connect();
        await().until(() -> looks.get() > 2);
        assertThat(pool.peers()).hasSize(1);
    }
}
