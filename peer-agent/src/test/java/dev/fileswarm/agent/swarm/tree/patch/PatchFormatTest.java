package dev.fileswarm.agent.swarm.tree.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.peer.delta.Differences;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.DataFormatException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class PatchFormatTest {
    private final Differences codec = new Differences();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Vector(byte[] base, byte[] patch, byte[] body) {}

    @Test
    void the_vectors_apply_also_when_they_arrive_byte_by_byte() throws Exception {
        assertThat(vectors()).hasSize(4);
        for (Vector vector : vectors())
            assertThat(apply(vector, vector.patch())).isEqualTo(vector.body());
    }

    @ParameterizedTest
    @Seeds(200)
    void applying_gives_the_new_bytes_at_any_width_length_and_density(long seed) throws Exception {
        Random random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            int length = 1 + random.nextInt(1 << random.nextInt(15));
            byte[] base = TestTree.randomBytes(random.nextLong(), Differences.padded(length));
            byte[] next = base.clone();
            int maxGap = 1 << random.nextInt(13);
            for (int at = random.nextInt(maxGap); at < length; at += 1 + random.nextInt(maxGap))
                next[at] = (byte) random.nextInt();

            byte[] data = arrayOf(codec.encode(base.clone(), next, length, Differences.WIDTHS.get(round % 3)));
            codec.apply(data, base, length);

            assertThat(Arrays.copyOf(base, length)).isEqualTo(Arrays.copyOf(next, length));
        }
    }

    @ParameterizedTest
    @Seeds(200)
    void a_damaged_patch_is_refused_or_applied_and_never_crashes_the_reader(long seed) throws Exception {
        Random random = new Random(seed);
        List<Vector> vectors = vectors();
        Set<String> refusals = new HashSet<>();
        for (int round = 0; round < 5_000; round++) {
            Vector vector = vectors.get(round % vectors.size());
            byte[] patch =
                    Arrays.copyOf(vector.patch(), round % 9 == 0 ? 1 + random.nextInt(120) : vector.patch().length);
            for (int edits = random.nextInt(3); edits >= 0; edits--)
                patch[random.nextInt(patch.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 5));
            try {
                apply(vector, patch);
            } catch (IOException | DataFormatException e) {
                refusals.add(e.getMessage());
            }
        }
        assertThat(String.join("\n", refusals))
                .contains(
                        "unknown format",
                        "truncated",
                        "outside the body",
                        "outside the base",
                        "outside its part",
                        "too large",
                        "out of range",
                        "do not inflate");
    }

    private byte[] apply(Vector vector, byte[] patch) throws IOException, DataFormatException {
        ByteBuffer arrived = ByteBuffer.wrap(patch).limit(0);
        PatchReader reader =
                new PatchReader(readerOf(arrived), patch.length, vector.body().length, vector.base().length);
        byte[] body = new byte[vector.body().length];
        while (arrived.limit() < patch.length) {
            Hunk hunk = reader.next(arrived.limit(arrived.limit() + 1).limit());
            if (hunk == null) continue;
            byte[] bytes = new byte[Differences.padded(hunk.lengthBytes())];
            Hunk.predict(hunk.matches(), readerOf(ByteBuffer.wrap(vector.base())), bytes, hunk.lengthBytes());
            codec.apply(arrayOf(hunk.data()), bytes, hunk.lengthBytes());
            System.arraycopy(bytes, 0, body, (int) hunk.offset(), hunk.lengthBytes());
        }
        return body;
    }

    private static BlockReader readerOf(ByteBuffer bytes) {
        return (into, offset) -> into.put(bytes.slice(Math.toIntExact(offset), into.remaining()));
    }

    private static byte[] arrayOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private static List<Vector> vectors() throws IOException {
        HexFormat hex = HexFormat.of();
        return Pattern.compile("(?m)^base (.*)\npatch (.*)\nbody (.*)")
                .matcher(Files.readString(Path.of("../docs/internals/patch-vectors.txt")))
                .results()
                .map(found -> new Vector(
                        hex.parseHex(found.group(1)),
                        hex.parseHex(found.group(2).replace(" ", "")),
                        hex.parseHex(found.group(3))))
                .toList();
    }
}
