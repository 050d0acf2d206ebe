package dev.fileswarm.agent.peer.delta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeltaCodecTest {
    private static final int BLOCK = ChunkLayout.BLOCK_BYTES;
    private static final int FRAME = Blocks.MAX_DATA_BYTES;
    private static final byte[] FORMER = TestTree.randomBytes(1, (5 << 20) + 77);
    private static final ContentId ID = TestTree.idOf(FORMER);

    private boolean allowsDifferences;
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
        Optional<DeltaBlocks> frame = encoder.encode(request, blocks, base, allowsDifferences);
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

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void a_step_takes_differences_only_if_the_receiver_reads_them(int width) throws Exception {
        Request request = request(2, List.of(new DeltaBase.Match(0, FRAME, 100_001)));
        byte[] bytes = Arrays.copyOfRange(FORMER, 100_001, 100_001 + FRAME);
        new Random(1).ints(FRAME / width / 25, 0, FRAME / width).forEach(value -> bytes[width * value] ^= 1);
        DeltaBlocks xor = new DeltaEncoder()
                .encode(request, new Blocks(1, 0, ByteBuffer.wrap(bytes)), base, false)
                .orElseThrow();
        assertThat(xor.method()).isEqualTo(DeltaBlocks.Method.XOR);
        allowsDifferences = true;

        DeltaBlocks sample = roundTrip(request, bytes).orElseThrow();

        assertThat(sample.method()).isEqualTo(DeltaBlocks.Method.DIFFERENCES);
        assertThat(sample.ratio()).isLessThan(0.04 / width);
        assertThat(roundTrip(request, bytes)).contains(sample);
    }

    @Test
    void differences_made_from_the_specification_decode() throws Exception {
        String gaps = "28b52ffd2002110000" + "042d"; // values 4 and 50
        String planes = "28b52ffd2004210000" + "0112" + "0000"; // -1 and +9
        byte[] data = HexFormat.of().parseHex("02" + "00000002" + "00000002" + gaps + planes);
        CRC32C checksum = new CRC32C();
        checksum.update(FORMER, BLOCK, BLOCK);
        DeltaBlocks frame = new DeltaBlocks(
                1, 0, 101, DeltaBlocks.Method.DIFFERENCES, (int) checksum.getValue(), ByteBuffer.wrap(data));
        ByteBuffer expected = ByteBuffer.allocate(101)
                .put(20, FORMER, BLOCK + 5, 50)
                .putShort(8, (short) -1)
                .put(100, (byte) 9);

        Blocks blocks = DeltaDecoder.decode(request(2, List.of(new DeltaBase.Match(20, 50, BLOCK + 5))), frame, base);

        assertThat(blocks.data()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sparse_changes_read_the_base_once_after_the_sample(boolean differences) throws Exception {
        allowsDifferences = differences;
        Request request = request(2, List.of(new DeltaBase.Match(0, FRAME, 0)));
        byte[] bytes = Arrays.copyOf(FORMER, FRAME);
        new Random(1).ints(FRAME / 100, 0, FRAME / 2).forEach(value -> bytes[2 * value]++);
        roundTrip(request, bytes);
        bytesRead = 0;

        assertThat(encoder.encode(request, new Blocks(1, 0, ByteBuffer.wrap(bytes)), base, allowsDifferences))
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
            random.ints(random.nextInt(1 + bytes.length / 50), 0, bytes.length).forEach(at -> bytes[at]++);
            allowsDifferences = round >= 100;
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
