package dev.fileswarm.agent.swarm.tree.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.swarm.tree.reuse.HeldTree;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaseReaderTest {
    private static final int MIB = 1 << 20;

    private record Copy(TreeIndex index, Path root, Optional<Path> cutList) implements HeldTree {
        @Override
        public Optional<Path> findUnchanged(TreeEntry.File file) {
            return Optional.of(root.resolve(file.path()));
        }
    }

    private record Range(Path file, long offset, long lengthBytes) {}

    @Test
    void a_part_prefetches_within_its_file_and_a_sample_does_not(@TempDir Path folder) throws Exception {
        byte[] weights = TestTree.randomBytes(1, 10 * MIB);
        TestTree tree = new TestTree().file("config", "{}").file("weights", weights);
        Path root = tree.writeFolder(folder.resolve("base"));
        List<Range> prefetched = new ArrayList<>();
        ByteBuffer hunk = ByteBuffer.allocate(Hunk.MAX_BYTES);
        try (TreeIndex index = tree.open(folder.resolve("metadata"))) {
            long start = index.largeFiles().iterator().next().bodyOffset();
            BaseReader reader = new BaseReader(
                    new Copy(index, root, Optional.empty()),
                    (file, offset, length) -> prefetched.add(new Range(file, offset, length)));

            reader.read(ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES), start);
            reader.read(hunk, start + MIB);
            reader.read(ByteBuffer.allocate(Hunk.MAX_BYTES), start + 2 * MIB);
        }

        assertThat(hunk.flip()).isEqualTo(ByteBuffer.wrap(weights, MIB, Hunk.MAX_BYTES));
        assertThat(prefetched).containsExactly(new Range(root.resolve("weights"), 9 * MIB, Hunk.MAX_BYTES));
    }
}
