package dev.fileswarm.agent.content.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexChangesTest {
    @TempDir
    Path folder;

    @Test
    @Needs(Ability.FILE_MODES)
    void they_are_the_pairs_that_differ() throws Exception {
        Path source = folder.resolve("source");
        FolderFuzzer.fill(source);
        FolderFuzzer edits = new FolderFuzzer(1);
        try (TreeIndex first = scan(source, "first")) {
            for (int round = 0; round < 10; round++) {
                for (int edit = 0; edit < 6; edit++) edits.apply(source);
                try (TreeIndex next = scan(source, "next")) {
                    assertChanges(first, next);
                    assertChanges(next, first);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {IndexOutline.MAX_LARGE_FILES, IndexOutline.MAX_LARGE_FILES + 2})
    void all_large_files_are_listed_however_many_there_are(int count) throws Exception {
        try (IndexWriter writer = new IndexWriter(folder.resolve("index"), /* isSingleFile= */ false)) {
            for (int number = 0; number < count; number++)
                writer.addFile("%05d".formatted(number), false, BodyLayout.LARGE_FILE_BYTES, MerkleTree.emptyRoot());
            writer.finish(MerkleTree.emptyRoot());
        }
        try (TreeIndex index = TreeIndex.open(folder.resolve("index"))) {
            assertThat(index.largeFiles()).hasSize(count).containsExactlyElementsOf(index.files());
        }
    }

    private static void assertChanges(TreeIndex former, TreeIndex next) {
        assertThat(EntryPair.of(former.entries(), next.entries()))
                .filteredOn(pair -> !pair.isUnchanged())
                .isNotEmpty()
                .containsExactlyElementsOf(next.changesSince(former));
    }

    private TreeIndex scan(Path source, String name) throws Exception {
        TreeMetadata metadata = new TreeMetadata(folder.resolve(name));
        TreeScanner.scan(source, ScanOptions.DEFAULT, metadata, null, HashProgress.NONE);
        return TreeIndex.open(metadata.index());
    }
}
