package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.tcp.TcpSettings;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Peers on loopback whose pools share a clock that only the test advances. */
@Timeout(120)
abstract class LaneFixture {
    static final int CHUNK_BYTES = 256 << 10;
    static final int CHUNKS = 32;

    @TempDir
    Path folder;

    final TestCluster cluster = new TestCluster("cluster-1");
    final HandSetClock clock = new HandSetClock();
    final MemorySource source = new MemorySource(1, CHUNKS * CHUNK_BYTES);
    final RecordingFollower follower = new RecordingFollower();
    private final List<AutoCloseable> resources = new ArrayList<>();

    @AfterEach
    void closeResources() throws Exception {
        for (AutoCloseable resource : resources.reversed()) resource.close();
    }

    <T extends AutoCloseable> T closeLater(T resource) {
        resources.add(resource);
        return resource;
    }

    TestPeer peer(String name) throws IOException {
        return peer(name, TestPeer.PATIENT);
    }

    TestPeer peer(String name, TcpSettings tcp) throws IOException {
        PeerIdentity identity = PeerIdentity.generate();
        return closeLater(new TestPeer(
                cluster.membership(name, identity),
                folder,
                identity,
                PoolSettings.standard("test", Compression.AUTO),
                tcp,
                clock));
    }

    static BlockRun chunk(int index) {
        return new BlockRun(new ChunkIndex(index), 0, 16);
    }

    static byte[] bytesOf(MemorySource content, int chunk) {
        return Arrays.copyOfRange(content.bytes, chunk * CHUNK_BYTES, (chunk + 1) * CHUNK_BYTES);
    }
}
