package dev.fileswarm.agent.content.tree.staging;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.IndexWriter;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreflightTest {
    @TempDir
    Path volume;

    @Test
    void a_tree_cannot_write_into_the_home_on_its_volume() throws IOException {
        try (IndexWriter writer = new IndexWriter(volume.resolve("index"), /* isSingleFile= */ false)) {
            writer.addFolder(Folders.VOLUME_HOME);
            writer.finish(MerkleTree.emptyRoot());
        }
        StagingFolder staging = StagingFolder.open(volume.resolve("staging"));
        try (TreeIndex index = TreeIndex.open(volume.resolve("index"))) {
            Preflight.check(index, PathFilter.ALL, staging);
            Files.createDirectory(volume.resolve(Folders.VOLUME_HOME));

            assertThatThrownBy(() -> Preflight.check(index, PathFilter.ALL, staging))
                    .hasMessageContaining("could overwrite the home");
        }
    }
}
