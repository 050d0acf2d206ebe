package dev.fileswarm.agent.content.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProvenFilesTest {
    @Test
    void a_file_is_proven_only_while_its_last_write_was_whole_and_had_its_id(@TempDir Path folder) throws Exception {
        TestTree tree = new TestTree()
                .file("a", "first")
                .fileWithWrongId("b", new byte[5], 0)
                .file("c", "third");
        ByteBuffer body = ByteBuffer.wrap(tree.bodyBytes());
        ProvenFiles proven = new ProvenFiles();
        try (TreeIndex index = tree.open(folder)) {
            List<TreeEntry.File> files = index.filesIn(0, body.limit());

            proven.written(files, 0, body);
            assertThat(files).map(proven::contains).containsExactly(true, false, true);

            proven.written(index.filesIn(1, 4), 1, body.slice(1, 4));
            assertThat(files).map(proven::contains).containsExactly(false, false, true);
        }
    }
}
