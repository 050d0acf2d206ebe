package dev.fileswarm.agent.content.hash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.lang.module.ModuleFinder;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaneSha256Test {
    @BeforeAll
    static void load_vectors() throws ReflectiveOperationException {
        assumeTrue(ModuleFinder.ofSystem().find("jdk.incubator.vector").isPresent(), "this Java has no vector module");
        LaneTrial.loadVectors();
    }

    @Test
    void any_number_of_lanes_gives_the_hashes_that_the_jdk_gives_and_no_more() throws Exception {
        LaneSha256 lanes = new LaneSha256();
        for (IntFunction<ByteBuffer> kind : kinds()) {
            for (int count : new int[] {LaneSha256.LANES, 1, LaneSha256.LANES - 1}) {
                byte[] bytes = TestContent.bytes(count * ChunkLayout.BLOCK_BYTES);
                ByteBuffer blocks = kind.apply(7 + bytes.length).put(7, bytes).position(7);
                byte[] hashes = new byte[5 + count * Digest.BYTES];

                lanes.hash(blocks, count, hashes, 5);

                assertThat(blocks.hasRemaining()).isFalse();
                assertThat(Arrays.copyOfRange(hashes, 5, hashes.length)).isEqualTo(oneByOne(bytes));
            }
        }
    }

    /** Two blocks are left to be hashed one after the other, three get lanes; a short one never does. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2, 3})
    void a_run_that_does_not_fill_the_lanes_is_hashed_to_its_end(int blocksOver) throws Exception {
        byte[] bytes = TestContent.bytes((LaneSha256.LANES + blocksOver) * ChunkLayout.BLOCK_BYTES + 100);
        for (IntFunction<ByteBuffer> kind : kinds()) {
            ByteBuffer blocks = kind.apply(bytes.length).put(bytes).flip();
            byte[] hashes = new byte[(LaneSha256.LANES + blocksOver + 1) * Digest.BYTES];

            new BlockHasher().hash(blocks, true, hashes, 0);

            assertThat(blocks.hasRemaining()).isFalse();
            assertThat(hashes).isEqualTo(oneByOne(bytes));
        }
    }

    private static Iterable<IntFunction<ByteBuffer>> kinds() {
        return Arrays.asList(ByteBuffer::allocate, ByteBuffer::allocateDirect);
    }

    private static byte[] oneByOne(byte[] bytes) throws Exception {
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        ByteBuffer hashes = ByteBuffer.allocate(Math.ceilDiv(bytes.length, ChunkLayout.BLOCK_BYTES) * Digest.BYTES);
        for (int from = 0; from < bytes.length; from += ChunkLayout.BLOCK_BYTES) {
            sha256.update(bytes, from, Math.min(ChunkLayout.BLOCK_BYTES, bytes.length - from));
            hashes.put(sha256.digest());
        }
        return hashes.array();
    }
}
