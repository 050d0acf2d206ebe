package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.session.SessionTimes;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.agent.peer.wire.Refuse;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class UploadsTest {
    private static final int MIB = 1024 * 1024;
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path folder;

    private final TestCluster cluster = new TestCluster("cluster-1");

    @Test
    void aPeerThatGetsNoUploadSlotIsToldBusyAndTheOtherIsServed() throws Exception {
        HeldUpSource source = new HeldUpSource(1, MIB);
        try (TestPeer bob = new TestPeer(cluster, "bob", folder, PeerIdentity.generate(), settings(1, 8, LONG));
                TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer carol = new TestPeer(cluster, "carol", folder)) {
            bob.share(source);
            Asker first = new Asker(alice, bob, source);
            Asker second = new Asker(carol, bob, source);
            int served = first.request(0);
            await().until(() -> source.readers.size() == 1);
            assertThat(second.answerTo(second.request(0))).startsWith("busy");
            source.letThrough.release(100);
            assertThat(first.follower.next()).isEqualTo("blocks " + served);
            await().until(() -> second.answerTo(second.request(0)).startsWith("blocks")); // once the slot is free
        }
    }

    @Test
    void aDiskThatStallsMakesAPeerBusyAndNotSilent() throws Exception {
        HeldUpSource source = new HeldUpSource(2, MIB);
        try (TestPeer bob = new TestPeer(
                        cluster, "bob", folder, PeerIdentity.generate(), settings(8, 1, Duration.ofMillis(50)));
                TestPeer alice = new TestPeer(cluster, "alice", folder);
                TestPeer carol = new TestPeer(cluster, "carol", folder)) {
            bob.share(source);
            Asker first = new Asker(alice, bob, source);
            Asker second = new Asker(carol, bob, source);
            int stalled = first.request(0);
            await().until(() -> source.readers.size() == 1);
            assertThat(second.answerTo(second.request(0))).startsWith("busy");
            source.letThrough.release(100);
            assertThat(first.follower.next()).isEqualTo("blocks " + stalled);
        }
    }

    @Test
    void linksTakeTurnsHoweverMuchOneOfThemAsks() throws Exception {
        HeldUpSource source = new HeldUpSource(3, MIB);
        UploadGate gate = new UploadGate(8, () -> 2, 1, LONG, Duration.ofSeconds(1), Clock.system());
        Uploads uploads = new Uploads(
                (_, _) -> source, _ -> false, gate, new UploadLedger(PoolListener.NONE, Clock.system(), LONG));
        Thread greedy = answerAll(uploads, source, "greedy", 20);
        await().until(() -> source.readers.size() == 1);
        Thread modest = answerAll(uploads, source, "modest", 1);
        await().until(() -> gate.waiting() == 1);
        source.letThrough.release(100);
        greedy.join();
        modest.join();
        assertThat(source.readers).startsWith(greedy, modest, greedy).hasSize(21);
    }

    @Test
    void othersReadWhileTheHashesOfManyBlocksAreMade() throws Exception {
        HeldUpSource source = new HeldUpSource(3, MIB);
        UploadGate gate = new UploadGate(8, () -> 2, 1, LONG, Duration.ofSeconds(1), Clock.system());
        Uploads uploads = new Uploads(
                (_, _) -> source, _ -> false, gate, new UploadLedger(PoolListener.NONE, Clock.system(), LONG));
        HashesRequest many = new HashesRequest(
                1, source.content(), HashesRequest.Level.BLOCKS, new ChunkIndex(0), 0, 2 * Request.MAX_BLOCKS);
        Thread curious = answerAll(uploads, "curious", List.of(new ServeJob.OfHashes(many)));
        await().until(() -> source.readers.size() == 1);
        Thread modest = answerAll(uploads, source, "modest", 1);
        await().until(() -> source.readers.size() == 2);
        source.letThrough.release(100);
        curious.join();
        modest.join();
        assertThat(source.readers).containsExactly(curious, modest, curious);
    }

    @Test
    void hashesOfBlocksAreMadeForOnePeerAtATimeHoweverManyAsk() throws Exception {
        HeldUpSource source = new HeldUpSource(3, MIB);
        UploadGate gate = new UploadGate(8, () -> 2, 8, LONG, Duration.ofSeconds(1), Clock.system());
        Uploads uploads = new Uploads(
                (_, _) -> source, _ -> false, gate, new UploadLedger(PoolListener.NONE, Clock.system(), LONG));
        HashesRequest ofBlocks =
                new HashesRequest(1, source.content(), HashesRequest.Level.BLOCKS, new ChunkIndex(0), 0, 16);
        List<Thread> curious = IntStream.range(0, 7)
                .mapToObj(i -> answerAll(uploads, "curious" + i, List.of(new ServeJob.OfHashes(ofBlocks))))
                .toList();
        await().until(() -> source.readers.size() == 1 && gate.waiting() == 6);
        HashesRequest ofChunks =
                new HashesRequest(1, source.content(), HashesRequest.Level.CHUNKS, new ChunkIndex(0), 0, 4);
        answerAll(uploads, "newcomer", List.of(new ServeJob.OfHashes(ofChunks))).join(); // needs them to begin
        source.letThrough.release(100);
        for (Thread asker : curious) asker.join();
        assertThat(source.readers).hasSize(7);
    }

    @Test
    void whatTheSourceCannotGiveIsRefusedWithItsReason() throws Exception {
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            MemorySource changed = failing(4, new FileChangedException("another size"));
            MemorySource broken = failing(5, new IOException("I/O error"));
            bob.share(changed);
            bob.share(broken);
            Asker asker = new Asker(alice, bob, changed);
            assertThat(asker.answerTo(asker.request(0))).endsWith("FILE_CHANGED");
            asker = new Asker(alice, bob, broken);
            assertThat(asker.answerTo(asker.request(0))).endsWith("READ_FAILED");
        }
    }

    @Test
    void aSourceThatIsClosedDuringAReadIsNoDiskFailure() throws Exception {
        MemorySource closed = failing(6, new IOException("Stream Closed"));
        AtomicReference<ContentSource> shared = new AtomicReference<>(closed);
        UploadGate gate = new UploadGate(8, () -> 2, 1, LONG, Duration.ofSeconds(1), Clock.system());
        Uploads uploads = new Uploads(
                (_, _) -> shared.getAndSet(null),
                _ -> false,
                gate,
                new UploadLedger(PoolListener.NONE, Clock.system(), LONG));
        ServeJob job = new ServeJob.OfBlocks(new Request(1, closed.content(), new BlockRun(new ChunkIndex(0), 0, 1)));

        var answer = uploads.answer(
                new PeerName("alice"),
                Access.PUBLIC,
                job,
                ByteBuffer.allocate(Blocks.MAX_DATA_BYTES),
                Integer.MAX_VALUE);

        assertThat(((Refuse) answer.frame()).reason()).isEqualTo(RefuseReason.UNKNOWN_CONTENT);
    }

    @Test
    void whoAsksForAFileThatIsBeingReadAgainIsToldToAskLater() throws Exception {
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            MemorySource touched = failing(6, new FileInDoubtException("touched"));
            bob.share(touched);
            Asker asker = new Asker(alice, bob, touched);
            assertThat(asker.answerTo(asker.request(0))).startsWith("busy");
        }
    }

    @Test
    void aPeerThatIsBlockedMeanwhileIsServedNoMore() throws Exception {
        MemorySource source = new MemorySource(6, MIB);
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            bob.share(source);
            Asker asker = new Asker(alice, bob, source);
            bob.blocked.add(new PeerName("alice"));
            assertThat(asker.answerTo(asker.request(0))).endsWith("BLOCKED");
        }
    }

    @Test
    void uploadsAreCountedAndTheirStartAndEndAreTold() throws Exception {
        MemorySource source = new MemorySource(7, MIB);
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            bob.share(source);
            Asker asker = new Asker(alice, bob, source);
            for (int chunk = 0; chunk < 4; chunk++) {
                assertThat(asker.answerTo(asker.request(chunk))).startsWith("blocks");
            }
            assertThat(bob.pool.uploadedBytes()).isEqualTo(MIB);
            alice.pool.close();
            String end = "upload to alice ends after " + MIB + ": the connection closed: this peer is shutting down";
            await().until(() -> bob.events.lines.contains(end));
            assertThat(bob.events.lines).contains("upload to alice starts");
            assertThat(bob.pool.uploadedBytes()).isEqualTo(MIB);
        }
    }

    @Test
    void whatIsReadForAPeerThatHasGoneMeanwhileIsNoUpload() throws Exception {
        HeldUpSource source = new HeldUpSource(9, MIB);
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            bob.share(source);
            new Asker(alice, bob, source).request(0);
            await().until(() -> source.readers.size() == 1);
            alice.pool.close();
            await().until(() -> bob.pool.connectionCount() == 0);

            source.letThrough.release(100);
            source.readers.getFirst().join();

            assertThat(bob.pool.uploadedBytes()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "DONE,the receiver has all that it requested",
        "STOPPED,the receiver stopped the download",
        "BAD_DATA,the receiver reported corrupt data"
    })
    void whoServesHearsWhyNothingMoreIsWanted(Follow.Wish wish, String heard) throws Exception {
        AtomicInteger doubts = new AtomicInteger();
        MemorySource source = new MemorySource(7, MIB) {
            @Override
            public void doubted() {
                doubts.incrementAndGet();
            }
        };
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            bob.share(source);
            Asker asker = new Asker(alice, bob, source);
            assertThat(asker.answerTo(asker.request(0))).startsWith("blocks");
            asker.remote.unfollow(asker.follower, wish);
            await().until(() -> bob.events.lines.contains("upload to alice ends after " + MIB / 4 + ": " + heard));
            await().until(() -> doubts.get() == (wish == Follow.Wish.BAD_DATA ? 1 : 0));
        }
    }

    @Test
    void anUploadWhoseRestWasRefusedHasNotEndedBecauseAllWasThere() throws Exception {
        MemorySource source = new MemorySource(8, MIB) {
            @Override
            public void read(BlockRun run, ByteBuffer into) throws IOException {
                if (run.chunk().value() > 0) throw new FileChangedException("another size");
                super.read(run, into);
            }
        };
        try (TestPeer bob = new TestPeer(cluster, "bob", folder);
                TestPeer alice = new TestPeer(cluster, "alice", folder)) {
            bob.share(source);
            Asker asker = new Asker(alice, bob, source);
            assertThat(asker.answerTo(asker.request(0))).startsWith("blocks");
            assertThat(asker.answerTo(asker.request(1))).endsWith("FILE_CHANGED");
            asker.remote.unfollow(asker.follower, Follow.Wish.DONE);
            String end = "upload to alice ends after " + MIB / 4 + ": this machine refused the remaining requests";
            await().until(() -> bob.events.lines.contains(end));
        }
    }

    /** One peer's link to another, and its follower of one content. */
    private static final class Asker {
        private final RemotePeer remote;
        private final ContentSource source;
        private final RecordingFollower follower = new RecordingFollower();

        Asker(TestPeer from, TestPeer to, ContentSource source) throws Exception {
            this.remote = from.connect(to);
            this.source = source;
            remote.follow(source.content(), follower, TransportChoice.AUTO);
            assertThat(follower.next()).startsWith("holds");
        }

        int request(int chunk) {
            return remote.request(follower, new BlockRun(new ChunkIndex(chunk), 0, 16));
        }

        String answerTo(int request) {
            try {
                String line = follower.next();
                assertThat(line).contains(" " + request);
                return line;
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static Thread answerAll(Uploads uploads, ContentSource source, String name, int jobs) {
        BlockRun run = new BlockRun(new ChunkIndex(0), 0, Blocks.MAX_BLOCKS);
        List<ServeJob.OfBlocks> all = IntStream.rangeClosed(1, jobs)
                .mapToObj(job -> new ServeJob.OfBlocks(new Request(job, source.content(), run)))
                .toList();
        return answerAll(uploads, name, all);
    }

    private static Thread answerAll(Uploads uploads, String name, List<? extends ServeJob> jobs) {
        return Thread.ofVirtual().name(name).start(() -> {
            ByteBuffer buffer = ByteBuffer.allocate(Blocks.MAX_DATA_BYTES);
            for (ServeJob job : jobs) {
                try {
                    uploads.answer(new PeerName(name), Access.PUBLIC, job, buffer, Integer.MAX_VALUE);
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        });
    }

    private static MemorySource failing(long seed, IOException failure) {
        return new MemorySource(seed, MIB) {
            @Override
            public void read(BlockRun run, ByteBuffer into) throws IOException {
                throw failure;
            }
        };
    }

    private static PoolSettings settings(int uploadLinks, int reads, Duration readPatience) {
        return new PoolSettings(
                "test",
                200,
                200,
                64,
                uploadLinks,
                reads,
                readPatience,
                Duration.ofMillis(10),
                Duration.ofSeconds(2),
                Duration.ofSeconds(60),
                Duration.ofSeconds(5),
                Duration.ofMinutes(5),
                SessionTimes.standard(),
                Compression.AUTO);
    }
}
