package dev.fileswarm.agent.peer.delta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.base.model.BlockRun;
import dev.fileswarm.agent.base.model.ChunkIndex;
import dev.fileswarm.agent.base.model.ChunkLayout;
import dev.fileswarm.agent.base.model.ChunkSet;
import dev.fileswarm.agent.base.model.ContentId;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.WireException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class DeltaCodecTest {
    private static final int BLOCK = ChunkLayout.BLOCK_BYTES;
    private static final int FRAME = Blocks.MAX_DATA_BYTES;
    private static final byte[] FORMER = TestTree.randomBytes(1, (5 << 20) + 77);
    private static final ContentId ID = TestTree.idOf(FORMER);

    private long bytesRead;
    private final BaseContent base =
            new BaseContent(ID, ChunkSet.all(ID.layout().chunkCount()), (run, into) -> {
                bytesRead += into.remaining();
                into.put(FORMER, (int) ID.layout().offsetOf(run), (int)
                        ID.layout().lengthOf(run));
            });
    private final DeltaEncoder encoder = new DeltaEncoder();

    private static Request request(int marginBlocks, List<DeltaBase.Match> matches) {
        return new Request(
                1, ID, new BlockRun(new ChunkIndex(0), 0, 16), Optional.of(new DeltaBase(ID, marginBlocks, matches)));
    }

    private Optional<DeltaBlocks> roundTrip(Request request, byte[] bytes) throws Exception {
        Blocks blocks = new Blocks(1, 0, ByteBuffer.wrap(bytes));
        Optional<DeltaBlocks> frame = encoder.encode(request, blocks, base);
        if (frame.isPresent())
            assertThat(DeltaDecoder.decode(request, frame.get(), base)).isEqualTo(blocks);
        return frame;
    }

    @Test
    void changed_numbers_take_xor_and_moved_bytes_take_the_dictionary() throws Exception {
        Request request = request(2, List.of(new DeltaBase.Match(0, FRAME, 100_001)));
        byte[] trained = Arrays.copyOfRange(FORMER, 100_001, 100_001 + FRAME);
        for (int at = 0; at < FRAME; at += 2) trained[at] ^= (byte) (FORMER[at] & 3);

        DeltaBlocks numbers = roundTrip(request, trained).orElseThrow();
        DeltaBlocks moved = roundTrip(request, Arrays.copyOfRange(FORMER, 80_000, 80_000 + FRAME))
                .orElseThrow();

        assertThat(numbers.method()).isEqualTo(DeltaBlocks.Method.XOR);
        assertThat(numbers.data().remaining()).isLessThan(FRAME / 5);
        assertThat(moved.method()).isEqualTo(DeltaBlocks.Method.DICTIONARY);
        assertThat(moved.data().remaining()).isLessThan(FRAME / 100);
        assertThat(roundTrip(request, TestTree.randomBytes(2, FRAME))).isEmpty();
    }

    @Test
    void sparse_changes_read_the_base_once_after_the_sample() throws Exception {
        Request request = request(2, List.of(new DeltaBase.Match(0, FRAME, 0)));
        byte[] bytes = Arrays.copyOf(FORMER, FRAME);
        new Random(1).ints(FRAME / 100, 0, FRAME / 2).forEach(value -> bytes[2 * value]++);
        roundTrip(request, bytes);
        bytesRead = 0;

        assertThat(encoder.encode(request, new Blocks(1, 0, ByteBuffer.wrap(bytes)), base))
                .isPresent();
        assertThat(bytesRead).isEqualTo(FRAME);
    }

    @Test
    void a_frame_made_from_the_specification_decodes() throws Exception {
        byte[] planes = new byte[102];
        planes[25 + 2] = 7; // plane 1 of word 2
        planes[101] = 9;
        CRC32C checksum = new CRC32C();
        checksum.update(FORMER, BLOCK, BLOCK);
        DeltaBlocks frame = new DeltaBlocks(
                1, 3, 102, DeltaBlocks.Method.XOR, (int) checksum.getValue(), ByteBuffer.wrap(Zstd.compress(planes)));
        byte[] expected = new byte[102];
        System.arraycopy(FORMER, BLOCK + 15, expected, 0, 50);
        expected[9] ^= 7;
        expected[101] = 9;

        Blocks blocks = DeltaDecoder.decode(
                request(2, List.of(new DeltaBase.Match(3 * BLOCK - 10, 60, BLOCK + 5))), frame, base);

        assertThat(blocks.data()).isEqualTo(ByteBuffer.wrap(expected));
    }

    @Test
    void matches_scattered_over_the_base_read_nothing() throws Exception {
        List<DeltaBase.Match> scattered = IntStream.range(0, 65)
                .mapToObj(at -> new DeltaBase.Match(at, 1, 4L * at * BLOCK))
                .toList();

        assertThat(roundTrip(request(0, scattered), new byte[FRAME])).isEmpty();
        assertThat(bytesRead).isZero();
    }

    @Test
    void matches_that_overlap_or_leave_the_base_are_refused() {
        DeltaBase.Match first = new DeltaBase.Match(0, 10, 0);
        for (DeltaBase.Match second : List.of(
                new DeltaBase.Match(9, 1, 0),
                new DeltaBase.Match(10, Integer.MAX_VALUE, 0),
                new DeltaBase.Match(10, 2, FORMER.length - 1),
                new DeltaBase.Match(10, 2, Long.MAX_VALUE),
                new DeltaBase.Match(10, 2, -1))) {
            assertThatThrownBy(() -> request(0, List.of(first, second))).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Seeds(200)
    void random_requests_round_trip_and_damaged_frames_keep_their_size_or_are_refused(long seed) throws Exception {
        Random random = new Random(seed);
        int refused = 0;
        for (int round = 0; round < 200; round++) {
            byte[] bytes = new byte[1 + random.nextInt(1 << random.nextInt(19))];
            Request request = request(random.nextInt(17), fillFromBase(bytes, random));
            Optional<DeltaBlocks> frame = roundTrip(request, bytes);
            if (frame.isEmpty()) continue;
            ByteBuffer data = frame.get().data();
            data.put(random.nextInt(data.limit()), (byte) random.nextInt());
            try {
                assertThat(DeltaDecoder.decode(request, frame.get(), base)
                                .data()
                                .remaining())
                        .isEqualTo(bytes.length);
            } catch (WireException e) {
                assertThat(e).hasMessageStartingWith("DELTA_BLOCKS: data: expected " + bytes.length);
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    private static List<DeltaBase.Match> fillFromBase(byte[] bytes, Random random) {
        List<DeltaBase.Match> matches = new ArrayList<>();
        for (int at = 0; at < bytes.length; at = matches.getLast().end() + random.nextInt(100)) {
            int length = 1 + random.nextInt(bytes.length - at);
            int from = Math.clamp(random.nextInt(-FORMER.length, 2 * FORMER.length), 0, FORMER.length - length);
            System.arraycopy(FORMER, from, bytes, at, length);
            matches.add(new DeltaBase.Match(at, length, from));
        }
        return matches;
    }
}
