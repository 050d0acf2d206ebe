package dev.fileswarm.tracker.peer.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Relay;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.Presence;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leases that expire while the store is unreachable, as during a slow election of a replica set. */
@Tag("slow")
@Tag("members")
class PresenceAfterOutageTest {
    private static final PeerName ALIVE = new PeerName("alive");
    private static final PeerName GONE = new PeerName("gone");

    @Test
    void only_a_peer_that_stays_silent_for_a_lease_after_the_outage_is_reported_offline(@TempDir Path folder) {
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0);
                Relay network = Relay.to(List.of(addressOf(store)));
                TestTracker tracker = trackerBehind(network, store)) {
            TestPeer alive = TestPeer.registered(tracker.api(), ALIVE.value());
            TestPeer.registered(tracker.api(), GONE.value());
            tracker.bean(Sweeper.class).sweepPresence();
            List<PeerEvent> events = tracker.bean(PeerTimesTest.Listener.class).events;
            events.clear();

            outage(Presence.LEASE.plusSeconds(5), network, tracker);
            Sweeps.runFor(Duration.ofSeconds(15), tracker);
            assertThat(events).isEmpty();

            alive.api().post("/api/v1/peers/alive/heartbeat", Map.of()).is(200);
            Sweeps.runFor(Duration.ofSeconds(16), tracker);

            // A client that listed the peers before the heartbeat saw an expired lease, so the renewal is announced.
            assertThat(events).containsExactly(new PeerEvent.CameOnline(ALIVE), new PeerEvent.WentOffline(GONE));
        }
    }

    private static void outage(Duration length, Relay network, TestTracker tracker) {
        network.cut();
        tracker.api().get("/api/v1/peers").isProblem(503, "store-unavailable");
        tracker.clock().advance(length);
        network.mend();
        await("the store responds again")
                .until(() -> tracker.api().get("/api/v1/peers").status() == 200);
    }

    private static InetSocketAddress addressOf(EmbeddedStore store) {
        URI uri = URI.create(store.connectionString());
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }

    private static TestTracker trackerBehind(Relay network, EmbeddedStore store) {
        String uri = store.connectionString().replaceFirst("\\d+$", network.port() + "/fileswarm");
        return TestTracker.startOn(uri, Map.of(), PeerTimesTest.Listening.class);
    }
}
