package dev.fileswarm.agent.content.hash;

import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkLayout;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class Sha1FollowerTest {
    @Test
    void progress_is_reported_only_for_bytes_that_both_hashes_have_read() throws Exception {
        byte[] bytes = randomBytes(1, (13 << 20) + 5);
        AtomicLong readBytes = new AtomicLong();
        BlockReader file = (into, offset) -> {
            readBytes.addAndGet(into.remaining());
            into.put(bytes, (int) offset, into.remaining());
        };
        List<Long> readsPerByte = new ArrayList<>();
        Sha1Follower follower = new Sha1Follower(file, (done, _) -> readsPerByte.add(readBytes.get() / done));

        follower.hashChunks(ChunkLayout.standard(bytes.length));

        assertThat(readsPerByte).hasSizeGreaterThan(1).allMatch(reads -> reads >= 2);
        assertThat(follower.finish())
                .isEqualTo(HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-1").digest(bytes)));
    }
}
