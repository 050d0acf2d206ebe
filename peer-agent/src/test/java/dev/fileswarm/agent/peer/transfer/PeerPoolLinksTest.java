package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.peer.session.SessionTimes;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.tcp.ClosedPort;
import dev.fileswarm.agent.peer.transport.tcp.RawTls;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Hello;
import dev.fileswarm.agent.peer.wire.Ping;
import dev.fileswarm.agent.peer.wire.Pong;
import dev.fileswarm.agent.peer.wire.PrivateText;
import dev.fileswarm.protocol.name.PeerName;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which links there are: found, shared, kept, turned away, ended. */
@Timeout(60)
@Tag("slow")
@Tag("transfers")
class PeerPoolLinksTest {
    private static final int MIB = 1024 * 1024;
    private static final int ROUNDS = 15;

    @TempDir
    Path folder;

    private final TestCluster cluster = new TestCluster("cluster-1");

    @Test
    void aReusedNameReplacesTheLinkOfItsPreviousHolder() throws Exception {
        try (TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer reinstalled = new TestPeer(cluster, "bob", folder)) {
            RemotePeer old = alice.connect(bob);

            assertThat(alice.connect(reinstalled).key()).isEqualTo(reinstalled.identity.key());
            assertThat(alice.pool.sayPrivately(old.name(), old.key(), PrivateText.close("for the old key")))
                    .isFalse();
        }
    }

    @Test
    void aLinkFromANamesPreviousHolderDoesNotEndTheDialToItsNewHolder() throws Exception {
        MemorySource source = new MemorySource(1, MIB);
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer reinstalled = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            alice.share(source);
            PeerAddress nobody = new PeerAddress("127.0.0.1", silent.getLocalPort(), 0);
            FutureTask<RemotePeer> dial = new FutureTask<>(
                    () -> alice.pool.connect(new PeerName("bob"), reinstalled.identity.key(), List.of(nobody)));
            Thread.startVirtualThread(dial);
            try (Socket _ = silent.accept()) {
                bob.connect(alice);
                await().until(() -> isServed(bob, alice, source));
                reinstalled.connect(alice);

                assertThat(dial.get().key()).isEqualTo(reinstalled.identity.key());
            }
        }
    }

    @Test
    void peersThatDialEachOtherAtOnceKeepOneLinkAndTheSame() throws Exception {
        MemorySource source = new MemorySource(1, MIB);
        try (TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer bob = new TestPeer(cluster, "bob", folder);
                ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            alice.share(source);
            bob.share(source);
            for (int round = 0; round < ROUNDS; round++) {
                CountDownLatch start = new CountDownLatch(1);
                Future<RemotePeer> there = executor.submit(() -> connectAfter(start, alice, bob));
                Future<RemotePeer> back = executor.submit(() -> connectAfter(start, bob, alice));
                start.countDown();
                there.get();
                back.get();
                await().until(() -> isServed(alice, bob, source) && isServed(bob, alice, source));
                ((PeerConnection) alice.pool.find(new PeerName("bob")).orElseThrow())
                        .close(CloseReason.DONE, "next round");
                await().until(() ->
                        alice.pool.peers().isEmpty() && bob.pool.peers().isEmpty());
            }
        }
    }

    @Test
    void manyWhoWantTheSamePeerShareOneLink() throws Exception {
        try (TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer bob = new TestPeer(cluster, "bob", folder);
                ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<RemotePeer>> links = new ArrayList<>();
            for (int i = 0; i < 50; i++) links.add(executor.submit(() -> alice.connect(bob)));
            for (Future<RemotePeer> link : links) {
                assertThat(link.get()).isSameAs(links.getFirst().get());
            }
            assertThat(alice.events.lines).containsExactly("opened bob");
        }
    }

    @Test
    void aNewLinkOfAPeerThatCameBackReplacesItsOldOne() throws Exception {
        PeerIdentity identity = PeerIdentity.generate();
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                RawTls before = open(bob, identity, "carol");
                RawTls after = open(bob, identity, "carol")) {
            assertThat(before.farewell()).startsWith("DUPLICATE: ");
            assertThat(after.send(new Ping(9)).next()).isEqualTo(new Pong(9));
        }
    }

    @Test
    void anAddressThatDoesNotAnswerDoesNotHoldUpTheOthers() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            PeerAddress nobody = new PeerAddress("127.0.0.1", silent.getLocalPort(), 0);
            RemotePeer remote =
                    alice.pool.connect(new PeerName("bob"), bob.identity.key(), List.of(nobody, nobody, bob.address()));
            assertThat(((PeerConnection) remote).address().tcpPort())
                    .isEqualTo(bob.address().tcpPort());
        }
    }

    @Test
    void whenNoAddressAnswersEachIsNamed() throws Exception {
        try (TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer other = new TestPeer(cluster, "other", folder);
                ClosedPort port = new ClosedPort()) {
            PeerAddress closed = new PeerAddress("127.0.0.1", port.number(), 0);
            assertThatThrownBy(() -> alice.pool.connect(
                            new PeerName("bob"),
                            PeerIdentity.generate().key(),
                            List.of(closed, other.address(), new PeerAddress("no.such.host.invalid", 55_000, 0))))
                    .isInstanceOf(PeerUnavailableException.class)
                    .hasMessageStartingWith("No link to bob: ")
                    .hasMessageContaining(closed + ": Connection refused")
                    .hasMessageContaining(other.address() + " answered with a different key")
                    .hasMessageContaining("no.such.host.invalid:55000: no such host");
        }
    }

    @Test
    void oneLinkTooManyIsTurnedAway() throws Exception {
        try (TestPeer bob = new TestPeer(
                        cluster, "bob", folder, PeerIdentity.generate(), settings(1, Duration.ofMinutes(5)));
                TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer carol = new TestPeer(cluster, "carol", folder)) {
            alice.connect(bob);
            await().until(() -> bob.pool.peers().size() == 1);
            assertThatThrownBy(() -> carol.connect(bob))
                    .isInstanceOfSatisfying(
                            PeerUnavailableException.class,
                            e -> assertThat(e.reason()).isEqualTo(CloseReason.TOO_MANY_LINKS));
            assertThat(bob.pool.peers()).hasSize(1);
        }
    }

    @Test
    void whoHasDialledOthersTakesFewerLinks() throws Exception {
        PoolSettings settings = settings(9, 2, Duration.ofMinutes(5));
        try (TestPeer seed = new TestPeer(cluster, "seed", folder);
                TestPeer bob = new TestPeer(cluster, "bob", folder, PeerIdentity.generate(), settings);
                TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer carol = new TestPeer(cluster, "carol", folder);
                TestPeer dora = new TestPeer(cluster, "dora", folder)) {
            alice.connect(bob);
            carol.connect(bob);
            dora.connect(bob).close(CloseReason.DONE, "only to see that three are taken");
            await().until(() -> bob.pool.peers().size() == 2);
            ((PeerConnection) bob.pool.find(new PeerName("alice")).orElseThrow())
                    .close(CloseReason.DONE, "to make room");
            await().until(() -> bob.pool.peers().size() == 1);
            bob.connect(seed);
            assertThatThrownBy(() -> dora.connect(bob))
                    .isInstanceOfSatisfying(
                            PeerUnavailableException.class,
                            e -> assertThat(e.reason()).isEqualTo(CloseReason.TOO_MANY_LINKS));
        }
    }

    @Test
    void whoeverManyHaveDialledMayStillDialOthers() throws Exception {
        PoolSettings settings = settings(9, 2, Duration.ofMinutes(5));
        try (TestPeer seed = new TestPeer(cluster, "seed", folder);
                TestPeer other = new TestPeer(cluster, "other", folder);
                TestPeer bob = new TestPeer(cluster, "bob", folder, PeerIdentity.generate(), settings);
                TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer carol = new TestPeer(cluster, "carol", folder)) {
            alice.connect(bob);
            carol.connect(bob);
            await().until(() -> bob.pool.peers().size() == 2);
            bob.connect(seed);
            bob.connect(other);
            assertThat(bob.pool.peers()).hasSize(4);
        }
    }

    @Test
    void whoWaitsForAnothersDiallingDialsItselfWhenThatIsInterrupted() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            PeerAddress nobody = new PeerAddress("127.0.0.1", silent.getLocalPort(), 0);
            FutureTask<RemotePeer> first = new FutureTask<>(
                    () -> alice.pool.connect(new PeerName("bob"), bob.identity.key(), List.of(nobody)));
            FutureTask<RemotePeer> second = new FutureTask<>(() -> alice.connect(bob));
            Thread dialler = Thread.ofPlatform().start(first);
            try (Socket _ = silent.accept()) {
                Thread waiter = Thread.ofPlatform().start(second);
                await().until(() -> waiter.getState() == Thread.State.TIMED_WAITING);
                dialler.interrupt();
                assertThat(second.get().name()).isEqualTo(new PeerName("bob"));
            }
        }
    }

    @Test
    void aLinkThatNobodyNeedsIsClosedAndOneThatIsNeededStays() throws Exception {
        MemorySource source = new MemorySource(1, MIB);
        PeerIdentity identity = PeerIdentity.generate();
        PoolSettings settings = settings(9, Duration.ofSeconds(1));
        HandSetClock clock = new HandSetClock();
        try (TestPeer bob = new TestPeer(
                        cluster.membership("bob", identity), folder, identity, settings, TestPeer.PATIENT, clock);
                TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer carol = new TestPeer(cluster, "carol", folder)) {
            bob.share(source);
            RecordingFollower follower = new RecordingFollower();
            alice.connect(bob).follow(source.content(), follower, TransportChoice.AUTO);
            assertThat(follower.next()).startsWith("holds");
            carol.connect(bob);
            bob.linkTo("carol");

            clock.advance(settings.idle());
            bob.linkTo("alice").tick();

            await().until(() -> carol.events.lines.contains("closed bob DONE"));
            assertThat(alice.pool.peers()).hasSize(1);
        }
    }

    @Test
    void aPoolThatClosesSaysGoodbyeAndOpensNoMore() throws Exception {
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            RecordingFollower follower = new RecordingFollower();
            alice.connect(bob).follow(new MemorySource(1, MIB).content(), follower, TransportChoice.AUTO);
            assertThat(follower.next()).startsWith("holds");
            bob.pool.close();
            assertThat(follower.next()).isEqualTo("gone SHUTTING_DOWN");
            assertThatThrownBy(() -> bob.connect(alice)).hasMessageContaining("shutting down");
        }
    }

    @Test
    void aPeerDoesNotLinkWithItself() throws Exception {
        try (TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            assertThatThrownBy(() -> alice.connect(alice)).hasMessageContaining("that is this peer itself");
        }
    }

    private static RemotePeer connectAfter(CountDownLatch start, TestPeer from, TestPeer to) throws Exception {
        start.await();
        return from.connect(to);
    }

    /** Whether the one link there is works in this direction. */
    private static boolean isServed(TestPeer asker, TestPeer server, MemorySource source) {
        List<RemotePeer> links = asker.pool.peers();
        if (links.size() != 1) return false;
        RecordingFollower follower = new RecordingFollower();
        links.getFirst().follow(source.content(), follower, TransportChoice.AUTO);
        try {
            boolean isServed = follower.next().startsWith("holds");
            links.getFirst().unfollow(follower, Follow.Wish.DONE);
            return isServed && server.pool.peers().size() == 1;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private RawTls open(TestPeer peer, PeerIdentity identity, String name) throws Exception {
        RawTls raw = RawTls.connect(identity, peer.address().tcpPort());
        raw.send(new Hello(
                1,
                1,
                cluster.trackerId,
                new PeerName(name),
                cluster.credential(name, identity.key()),
                new byte[16],
                "test"));
        raw.send(new Ping(1)).send(new Pong(0));
        for (Frame frame = raw.next(); !frame.equals(new Pong(1)); ) frame = raw.next();
        await().until(() -> peer.pool.find(new PeerName(name)).isPresent());
        return raw;
    }

    private static PoolSettings settings(int maxLinks, Duration idle) {
        return settings(maxLinks, maxLinks, idle);
    }

    private static PoolSettings settings(int maxLinks, int maxLinksFetching, Duration idle) {
        return new PoolSettings(
                "test",
                maxLinks,
                maxLinksFetching,
                64,
                64,
                8,
                Duration.ofSeconds(5),
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                Duration.ofSeconds(60),
                Duration.ofSeconds(5),
                idle,
                SessionTimes.standard(),
                Compression.AUTO);
    }
}
