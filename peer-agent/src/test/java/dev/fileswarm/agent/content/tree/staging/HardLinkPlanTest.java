package dev.fileswarm.agent.content.tree.staging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("downloads")
class HardLinkPlanTest {
    /** Enough for several threads, and for an early sync. */
    private static final int FILES = 2_100;

    @TempDir
    Path folder;

    private final TestTree tree = new TestTree();
    private Path base;
    private Path target;
    private TreeMetadata metadata;
    private Manifest manifest;
    private HardLinkPlan plan;

    @BeforeEach
    void planToLinkEveryFile() throws Exception {
        for (int number = 0; number < FILES; number++)
            tree.file("f" + number, number % 100 == 0 ? "" : "text " + number);
        base = tree.writeFolder(folder.resolve("v1"));
        target = folder.resolve("v2");
        metadata = new TreeMetadata(folder.resolve("metadata"));
        assertThat(TreeScanner.scan(base, ScanOptions.DEFAULT, metadata, null, HashProgress.NONE)
                        .id())
                .isEqualTo(tree.id());
        try (TreeIndex index = TreeIndex.open(metadata.index());
                BlockHashFile hashes = BlockHashFile.openReadOnly(metadata.blockHashes());
                FileIdentityTable identities = FileIdentityTable.open(metadata.identities())) {
            manifest = hashes.manifest(index.body());
            plan = HardLinkPlan.make(
                    index,
                    PathFilter.ALL,
                    base,
                    new BaseFiles(index, PathFilter.ALL, identities, new BitSet(), hashes),
                    HardLinkPolicy.ALL,
                    null);
        }
    }

    @Test
    void unchanged_files_are_shared_with_the_base() throws Exception {
        place();

        assertThat(TestTree.describe(target)).isEqualTo(TestTree.describe(base));
        assertThat(Files.isSameFile(base.resolve("f999"), target.resolve("f999")))
                .isTrue();
    }

    @Test
    void a_file_that_is_edited_between_planning_and_linking_is_not_taken_over() throws Exception {
        Files.writeString(base.resolve("f999"), "TEXT 999");

        assertThatThrownBy(this::place).hasMessageContaining("f999 has changed");
        assertThat(target).doesNotExist();
    }

    /** As a download whose chunks are all proven by the former version's hashes. */
    private void place() throws Exception {
        TreeSelection all = new TreeSelection(tree.id(), "", List.of(), List.of());
        try (StagedTree staged = StagedTree.open(
                folder.resolve("staging"),
                target,
                _ -> metadata.index(),
                all,
                plan.untouched(),
                plan,
                null,
                () -> {})) {
            staged.verified(new ChunkIndex(0), Files.readAllBytes(metadata.blockHashes()));
            staged.verify(manifest, ChunkSet.all(manifest.content().layout().chunkCount()), HashProgress.NONE);
            staged.complete(null, null, ModeLimits.NONE);
            staged.finish(target, /* replace= */ false);
        }
    }
}
