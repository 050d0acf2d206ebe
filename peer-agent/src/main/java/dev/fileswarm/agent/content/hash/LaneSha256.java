package dev.fileswarm.agent.content.hash;

import static jdk.incubator.vector.IntVector.fromArray;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.REVERSE_BYTES;
import static jdk.incubator.vector.VectorOperators.ROR;
import static jdk.incubator.vector.VectorOperators.XOR;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.IntStream;
import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * SHA-256 (FIPS 180-4) of several blocks at once, one in each lane of the processor's vectors. Names are the standard's. For one
 * thread at a time.
 *
 * <p>Not even a constant of this class can be used before {@link LaneTrial#loadVectors}, and until the JIT has compiled it it is a hundred
 * times slower than {@link Sha256}: {@link LaneTrial} sees to both.
 */
final class LaneSha256 {
    private static final VectorSpecies<Integer> SPECIES = IntVector.SPECIES_PREFERRED;
    private static final VectorSpecies<Byte> BYTE_SPECIES = SPECIES.withLanes(byte.class);

    /** Blocks hashed at once: 8 with AVX2, 16 with AVX-512. */
    static final int LANES = SPECIES.length();

    /** What one {@link #step} takes of each block. */
    static final int MESSAGE_BYTES = 64;

    private static final int MESSAGE_WORDS = 16;
    private static final int ROUNDS = 64;
    private static final int STATE_WORDS = 8;

    private static final int[] PRIMES = IntStream.iterate(2, n -> n + 1)
            .filter(n -> IntStream.range(2, n).noneMatch(m -> n % m == 0))
            .limit(ROUNDS)
            .toArray();

    // Rows of LANES equal words each.
    private static final int[] K = rows(ROUNDS, i -> fraction(Math.cbrt(PRIMES[i])));
    private static final int[] INITIAL = rows(STATE_WORDS, i -> fraction(Math.sqrt(PRIMES[i])));

    /** The last bytes of a block and their padding take at most two steps. */
    private static final int END_BYTES = 2 * MESSAGE_BYTES;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** Where the words come from when the first halves of two rows are interleaved, and when the second halves are. */
    private static final int[] FIRST_HALVES = interleaved(0);

    private static final int[] SECOND_HALVES = interleaved(LANES / 2);

    private static final int SQUARE_WORDS = LANES * LANES;

    /** The message schedule W and the state a to h: a row for each word, in which each block has its lane. */
    private final int[] schedule = new int[ROUNDS * LANES];

    private final int[] state = new int[STATE_WORDS * LANES];

    /** Two squares of words, from one of which to the other they are transposed step by step. */
    private final int[] squares = new int[2 * SQUARE_WORDS];

    /** For each lane: where its next bytes are, and how many steps it has left. */
    private final int[] positions = IntStream.range(0, LANES)
            .map(lane -> lane * ChunkLayout.BLOCK_BYTES)
            .toArray();

    private final int[] steps = new int[LANES];

    private final int[] savedState = new int[state.length];

    /** The padded end of each block. */
    private final byte[] ends = new byte[LANES * END_BYTES];

    /** Blocks from outside of the heap, once there were some. */
    private byte[] copy;

    private interface WordOf {
        int at(int row);
    }

    private static int[] rows(int count, WordOf word) {
        int[] rows = new int[count * LANES];
        for (int row = 0; row < count; row++) Arrays.fill(rows, row * LANES, (row + 1) * LANES, word.at(row));
        return rows;
    }

    private static int[] interleaved(int firstWord) {
        int[] sources = new int[LANES];
        for (int word = 0; word < LANES; word++) sources[word] = firstWord + word / 2 + word % 2 * LANES;
        return sources;
    }

    /** The first 32 bits behind the point. */
    private static int fraction(double root) {
        return (int) (long) ((root - Math.floor(root)) * 0x1p32);
    }

    /**
     * Takes whole blocks from the buffer, a heap or a direct one. Few take as long as many.
     *
     * @param count 1 to {@link #LANES}
     * @param into receives 32 bytes a block from {@code offset} on
     */
    void hash(ByteBuffer blocks, int count, byte[] into, int offset) {
        int lengthBytes = count * ChunkLayout.BLOCK_BYTES;
        if (blocks.hasArray()) {
            hash(blocks.array(), blocks.arrayOffset() + blocks.position(), count, into, offset);
            blocks.position(blocks.position() + lengthBytes);
        } else { // vectors are loaded from an array
            if (copy == null) copy = new byte[LANES * ChunkLayout.BLOCK_BYTES];
            blocks.get(copy, 0, lengthBytes);
            hash(copy, 0, count, into, offset);
        }
    }

    private void hash(byte[] blocks, int from, int count, byte[] into, int offset) {
        BlockSlice[] slices = new BlockSlice[count];
        for (int lane = 0; lane < count; lane++) {
            slices[lane] = new BlockSlice(
                    from + lane * ChunkLayout.BLOCK_BYTES, ChunkLayout.BLOCK_BYTES, offset + lane * Digest.BYTES);
        }
        hash(blocks, slices, into);
    }

    /** Hashes up to {@link #LANES} blocks of any lengths, in the time of the longest. */
    void hash(byte[] bytes, BlockSlice[] blocks, byte[] into) {
        System.arraycopy(INITIAL, 0, state, 0, state.length);
        for (int lane = 0; lane < blocks.length; lane++) {
            positions[lane] = blocks[lane].offset();
            steps[lane] = blocks[lane].length() / MESSAGE_BYTES;
        }
        takeSteps(bytes, blocks.length);
        Arrays.fill(ends, (byte) 0);
        for (int lane = 0; lane < blocks.length; lane++) pad(bytes, blocks[lane], lane);
        takeSteps(ends, blocks.length);
        for (int lane = 0; lane < blocks.length; lane++) {
            for (int word = 0; word < STATE_WORDS; word++) {
                INTS.set(into, blocks[lane].hashOffset() + word * Integer.BYTES, state[word * LANES + lane]);
            }
        }
    }

    /** Points a lane at the last bytes of its block, followed by a one, zeros, and the length in bits. */
    private void pad(byte[] bytes, BlockSlice block, int lane) {
        int rest = block.length() % MESSAGE_BYTES;
        int start = lane * END_BYTES;
        positions[lane] = start;
        steps[lane] = Math.ceilDiv(rest + 1 + Long.BYTES, MESSAGE_BYTES);
        System.arraycopy(bytes, block.offset() + block.length() - rest, ends, start, rest);
        ends[start + rest] = (byte) 0x80;
        INTS.set(ends, start + steps[lane] * MESSAGE_BYTES - Integer.BYTES, block.length() * Byte.SIZE);
    }

    /** Takes all steps of all lanes. A lane that is done reads along with another, and then gets its state back. */
    private void takeSteps(byte[] bytes, int count) {
        for (int shortest = shortestLane(count); shortest >= 0; shortest = shortestLane(count)) {
            int taken = steps[shortest];
            for (int lane = 0; lane < count; lane++) {
                if (steps[lane] <= 0) positions[lane] = positions[shortest];
            }
            System.arraycopy(state, 0, savedState, 0, state.length);
            for (int done = 0; done < taken; done++) step(bytes, done * MESSAGE_BYTES, count);
            for (int lane = 0; lane < count; lane++) {
                if (steps[lane] <= 0) {
                    for (int at = lane; at < state.length; at += LANES) state[at] = savedState[at];
                }
                positions[lane] += taken * MESSAGE_BYTES;
                steps[lane] -= taken;
            }
        }
    }

    /** The lane that will be done next, or -1 if all are done. */
    private int shortestLane(int count) {
        int shortest = -1;
        for (int lane = 0; lane < count; lane++) {
            if (steps[lane] > 0 && (shortest < 0 || steps[lane] < steps[shortest])) shortest = lane;
        }
        return shortest;
    }

    /** Digests 64 bytes of each block, {@code from} bytes after its position. All the time of hashing is spent here. */
    void step(byte[] blocks, int from, int count) {
        for (int word = 0; word < MESSAGE_WORDS; word += LANES) {
            load(blocks, from + word * Integer.BYTES, count, squares);
            transpose(word * LANES);
        }
        extend(schedule);
        compress(schedule, state);
    }

    /** Makes rows of the schedule of the first square's columns: log2(LANES) perfect shuffles of its words do that. */
    private void transpose(int to) {
        int square = 0;
        for (int left = LANES; left > 2; left /= 2, square ^= SQUARE_WORDS) {
            shuffle(squares, square, squares, square ^ SQUARE_WORDS);
        }
        shuffle(squares, square, schedule, to);
    }

    // No vector leaves the method that it was made in, not even for a helper: the JIT would make an object of it each
    // time, and be slower than one block after the other.

    /** Gives each block a row of its next words; the other rows keep what they have, which nobody looks at. */
    private void load(byte[] blocks, int from, int count, int[] square) {
        for (int lane = 0; lane < count; lane++) {
            ByteVector.fromArray(BYTE_SPECIES, blocks, positions[lane] + from)
                    .reinterpretAsInts()
                    .lanewise(REVERSE_BYTES)
                    .intoArray(square, lane * LANES);
        }
    }

    /** Interleaves the words of a square's upper half with those of its lower half. */
    private static void shuffle(int[] source, int from, int[] target, int to) {
        IntVector firstHalves = fromArray(SPECIES, FIRST_HALVES, 0);
        IntVector secondHalves = fromArray(SPECIES, SECOND_HALVES, 0);
        for (int row = 0; row < LANES / 2; row++) {
            IntVector upper = fromArray(SPECIES, source, from + row * LANES);
            IntVector lower = fromArray(SPECIES, source, from + SQUARE_WORDS / 2 + row * LANES);
            firstHalves.selectFrom(upper, lower).intoArray(target, to + 2 * row * LANES);
            secondHalves.selectFrom(upper, lower).intoArray(target, to + (2 * row + 1) * LANES);
        }
    }

    private static void extend(int[] schedule) {
        for (int t = MESSAGE_WORDS; t < ROUNDS; t++) {
            IntVector w15 = fromArray(SPECIES, schedule, (t - 15) * LANES);
            IntVector w2 = fromArray(SPECIES, schedule, (t - 2) * LANES);
            IntVector sigma0 =
                    w15.lanewise(ROR, 7).lanewise(XOR, w15.lanewise(ROR, 18)).lanewise(XOR, w15.lanewise(LSHR, 3));
            IntVector sigma1 =
                    w2.lanewise(ROR, 17).lanewise(XOR, w2.lanewise(ROR, 19)).lanewise(XOR, w2.lanewise(LSHR, 10));
            fromArray(SPECIES, schedule, (t - 16) * LANES)
                    .add(fromArray(SPECIES, schedule, (t - 7) * LANES))
                    .add(sigma0)
                    .add(sigma1)
                    .intoArray(schedule, t * LANES);
        }
    }

    private static void compress(int[] schedule, int[] state) {
        IntVector a = fromArray(SPECIES, state, 0);
        IntVector b = fromArray(SPECIES, state, LANES);
        IntVector c = fromArray(SPECIES, state, 2 * LANES);
        IntVector d = fromArray(SPECIES, state, 3 * LANES);
        IntVector e = fromArray(SPECIES, state, 4 * LANES);
        IntVector f = fromArray(SPECIES, state, 5 * LANES);
        IntVector g = fromArray(SPECIES, state, 6 * LANES);
        IntVector h = fromArray(SPECIES, state, 7 * LANES);
        for (int t = 0; t < ROUNDS; t++) {
            IntVector sum1 =
                    e.lanewise(ROR, 6).lanewise(XOR, e.lanewise(ROR, 11)).lanewise(XOR, e.lanewise(ROR, 25));
            IntVector choice = g.lanewise(XOR, e.and(f.lanewise(XOR, g)));
            IntVector t1 = h.add(sum1)
                    .add(choice)
                    .add(fromArray(SPECIES, K, t * LANES))
                    .add(fromArray(SPECIES, schedule, t * LANES));
            IntVector sum0 =
                    a.lanewise(ROR, 2).lanewise(XOR, a.lanewise(ROR, 13)).lanewise(XOR, a.lanewise(ROR, 22));
            IntVector majority = a.and(b).or(c.and(a.or(b)));
            h = g;
            g = f;
            f = e;
            e = d.add(t1);
            d = c;
            c = b;
            b = a;
            a = t1.add(sum0).add(majority);
        }
        a.add(fromArray(SPECIES, state, 0)).intoArray(state, 0);
        b.add(fromArray(SPECIES, state, LANES)).intoArray(state, LANES);
        c.add(fromArray(SPECIES, state, 2 * LANES)).intoArray(state, 2 * LANES);
        d.add(fromArray(SPECIES, state, 3 * LANES)).intoArray(state, 3 * LANES);
        e.add(fromArray(SPECIES, state, 4 * LANES)).intoArray(state, 4 * LANES);
        f.add(fromArray(SPECIES, state, 5 * LANES)).intoArray(state, 5 * LANES);
        g.add(fromArray(SPECIES, state, 6 * LANES)).intoArray(state, 6 * LANES);
        h.add(fromArray(SPECIES, state, 7 * LANES)).intoArray(state, 7 * LANES);
    }
}
