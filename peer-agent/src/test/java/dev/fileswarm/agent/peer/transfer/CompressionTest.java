package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.wire.CompressedBlocks;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compression between real peers on loopback. */
@Timeout(60)
class CompressionTest {
    private static final int SIZE_BYTES = 1 << 20;
    private static final BlockRun RUN = new BlockRun(new ChunkIndex(1), 0, 16);

    @TempDir
    Path folder;

    private final TestCluster cluster = new TestCluster("cluster-1");
    private final MemorySource source = new MemorySource(7, SIZE_BYTES);

    private void makeCompressible() {
        for (int at = 0; at < SIZE_BYTES; at++) source.bytes[at] &= 3;
    }

    private TestPeer peer(String name, Compression mode) throws IOException {
        return new TestPeer(cluster, name, folder, PeerIdentity.generate(), PoolSettings.standard("test", mode));
    }

    /** Fetches a run, checks it, and returns the share of its size that the receiver's sockets have counted. */
    private double wireShare(Compression sender, Compression receiver, TransportChoice transport) throws Exception {
        try (TestPeer alice = peer("alice", receiver);
                TestPeer bob = peer("bob", sender)) {
            bob.share(source);
            RecordingFollower follower = new RecordingFollower();
            RemotePeer remote = alice.connect(bob);
            remote.follow(source.content(), follower, transport);
            assertThat(follower.next()).startsWith("holds");
            long bytesBefore = alice.traffic.down().totalBytes();

            int request = remote.request(follower, RUN);

            assertThat(follower.next()).isEqualTo("blocks " + request);
            assertThat(follower.dataOf(request))
                    .isEqualTo(Arrays.copyOfRange(source.bytes, SIZE_BYTES / 4, SIZE_BYTES / 2));
            assertThat(remote.carried(follower).udpBytes() > 0).isEqualTo(transport == TransportChoice.UDP);
            return (alice.traffic.down().totalBytes() - bytesBefore) / (SIZE_BYTES / 4.0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "UDP"})
    void compressible_blocks_take_fewer_bytes(TransportChoice transport) throws Exception {
        makeCompressible();
        assertThat(wireShare(Compression.AUTO, Compression.AUTO, transport)).isLessThan(0.9);
    }

    @ParameterizedTest
    @CsvSource({"OFF, ON", "ON, OFF"})
    void either_peer_can_switch_it_off(Compression sender, Compression receiver) throws Exception {
        makeCompressible();
        assertThat(wireShare(sender, receiver, TransportChoice.TCP)).isGreaterThanOrEqualTo(1);
    }

    @Test
    void random_blocks_go_as_they_are() throws Exception {
        assertThat(wireShare(Compression.ON, Compression.ON, TransportChoice.TCP))
                .isBetween(1.0, 1.02);
    }

    @ParameterizedTest
    @ValueSource(ints = {16_383, 16_385, 50 << 20})
    void a_frame_that_inflates_to_another_size_is_a_protocol_error(int actualBytes) {
        CompressedBlocks frame =
                new CompressedBlocks(1, 0, 16_384, ByteBuffer.wrap(Zstd.compress(new byte[actualBytes], 1)));

        assertThatThrownBy(() -> ZstdBlocks.inflate(frame))
                .isInstanceOf(WireException.class)
                .hasMessageStartingWith("COMPRESSED_BLOCKS: data: expected 16384 bytes");
    }

    @Test
    void a_sample_tells_random_bytes_from_model_weights() {
        ByteBuffer weights = ByteBuffer.allocate(16_384);
        Random random = new Random(1);
        while (weights.hasRemaining())
            weights.putShort((short) (Float.floatToIntBits((float) random.nextGaussian()) >> 16));

        assertThat(LinkCompression.looksRandom(ByteBuffer.wrap(source.bytes, 100, 262_144)))
                .isTrue();
        assertThat(LinkCompression.looksRandom(weights.flip())).isFalse();
        assertThat(LinkCompression.looksRandom(ByteBuffer.allocate(1))).isFalse();
    }
}
