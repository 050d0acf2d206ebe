package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deltas between real peers on loopback. The bytes are random, so only a delta saves any. */
@Timeout(60)
class DeltaLinksTest {
    private static final int SIZE_BYTES = 1 << 20;
    private static final int RUN_BYTES = 256 << 10;
    private static final BlockRun RUN = new BlockRun(new ChunkIndex(0), 0, 16);

    @TempDir
    Path folder;

    private final TestCluster cluster = new TestCluster("cluster-1");
    private final MemorySource ownBase = new MemorySource(1, SIZE_BYTES);
    private final MemorySource holdersBase = new MemorySource(1, SIZE_BYTES);
    private final MemorySource next = new MemorySource(2, SIZE_BYTES);
    private final RecordingFollower follower = new RecordingFollower();
    private TestPeer asker;
    private TestPeer holder;
    private RemotePeer link;

    private void connect(Compression holderMode, TransportChoice transport) throws Exception {
        System.arraycopy(ownBase.bytes, 100, next.bytes, 100, SIZE_BYTES - 100);
        follower.base = Optional.of(LocalBase.atSameOffsets(ownBase.asBase(), next.content()));
        asker = new TestPeer(
                cluster, "asker", folder, PeerIdentity.generate(), PoolSettings.standard("test", Compression.AUTO));
        holder = new TestPeer(
                cluster, "holder", folder, PeerIdentity.generate(), PoolSettings.standard("test", holderMode));
        holder.share(next);
        link = asker.connect(holder);
        link.follow(next.content(), follower, transport);
        assertThat(follower.next()).startsWith("holds");
    }

    @AfterEach
    void stop() {
        asker.close();
        holder.close();
    }

    private double savedShare(int chunk) throws InterruptedException {
        int request = link.request(follower, new BlockRun(new ChunkIndex(chunk), 0, 16));
        assertThat(follower.next()).isEqualTo("blocks " + request);
        assertThat(follower.dataOf(request))
                .isEqualTo(Arrays.copyOfRange(next.bytes, chunk * RUN_BYTES, (chunk + 1) * RUN_BYTES));
        return (double) follower.savedBytes.getAndSet(0) / RUN_BYTES;
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "UDP"})
    void a_holder_answers_against_the_chunks_of_the_base_that_it_has(TransportChoice transport) throws Exception {
        connect(Compression.AUTO, transport);
        assertThat(savedShare(0)).isZero();

        holdersBase.lose(1);
        holder.share(holdersBase);

        assertThat(savedShare(0)).isGreaterThan(0.99);
        assertThat(savedShare(1)).isZero();
        assertThat(link.carried(follower).udpBytes() > 0).isEqualTo(transport == TransportChoice.UDP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_damaged_base_at_either_end_costs_a_second_request_for_that_chunk(boolean isOwn) throws Exception {
        connect(Compression.AUTO, TransportChoice.TCP);
        (isOwn ? ownBase : holdersBase).bytes[500]++;
        holder.share(holdersBase);

        int request = link.request(follower, RUN);

        assertThat(follower.next()).isEqualTo("busy " + request);
        assertThat(savedShare(0)).isZero();
        assertThat(savedShare(2)).isGreaterThan(0.99);
    }

    @Test
    void two_training_steps_take_a_fiftieth_and_show_that_the_holder_has_the_base() throws Exception {
        connect(Compression.AUTO, TransportChoice.TCP);
        new Random(1).ints(SIZE_BYTES / 50, 0, SIZE_BYTES / 2).forEach(value -> next.bytes[2 * value] ^= 1);
        Arrays.fill(next.bytes, 0, RUN_BYTES, (byte) 0);
        assertThat(savedShare(0)).isGreaterThan(0.99);
        assertThat(follower.smallDeltaBytes).hasValue(0);

        holder.share(holdersBase);

        assertThat(savedShare(1)).isGreaterThan(0.98);
        assertThat(follower.smallDeltaBytes).hasValue(RUN_BYTES);
    }

    @Test
    void a_holder_with_compression_off_sends_none() throws Exception {
        connect(Compression.OFF, TransportChoice.TCP);
        holder.share(holdersBase);

        assertThat(savedShare(0)).isZero();
    }
}
