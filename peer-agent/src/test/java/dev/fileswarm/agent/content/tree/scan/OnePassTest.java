package dev.fileswarm.agent.content.tree.scan;

import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.Writeback;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the ids, the cut list and the snapshot that one parallel read yields with sequential results. */
@Tag("artifacts")
class OnePassTest extends ScanFixture {
    private int pushes;

    @Test
    void files_that_end_around_the_borders_of_blocks_and_windows() throws Exception {
        TestTree tree = new TestTree();
        for (int extra : new int[] {-1, 0, 1, 4_096, 4_097, 16_383, 16_384, MIB - 1, MIB, 4 * MIB + 1})
            tree.file("random" + extra, randomBytes(extra, MIB + extra));
        tree.file("zeros", new byte[2 * MIB + 5])
                .file("periodic", "abc".repeat(MIB))
                .file("empty", "")
                .writeFolder(source);

        assertThat(pushAndCompare(true).id())
                .isEqualTo(TreeIndex.idOf(
                        tree.writeMetadata(folder.resolve("expected")).index()));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1, 3 * MIB})
    void a_sparse_file_with_data_across_the_border_of_two_spans(int secondSpanBytes) throws Exception {
        new TestTree().file("b", randomBytes(1, MIB)).writeFolder(source);
        try (RandomAccessFile file = new RandomAccessFile(source.resolve("a").toFile(), "rw")) {
            for (long offset : new long[] {65L * MIB + 3, 80L * MIB - 100_000, SequentialCuts.SPAN_BYTES - 50_000}) {
                file.seek(offset);
                file.write(randomBytes(2, 100_000));
            }
            file.setLength(SequentialCuts.SPAN_BYTES + secondSpanBytes);
        }

        pushAndCompare(true);
    }

    @Test
    void a_second_list_needs_only_the_new_files() throws Exception {
        new TestTree()
                .file("b", randomBytes(3, MIB))
                .file("c", randomBytes(4, 2 * MIB))
                .writeFolder(source);
        pushAndCompare(false);
        Files.write(source.resolve("a"), randomBytes(5, MIB + 1));
        Files.delete(source.resolve("b"));

        assertThat(pushAndCompare(false).bytesRead()).isEqualTo(MIB + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 100})
    void a_damaged_earlier_list_only_costs_reading(int intactBytes) throws Exception {
        new TestTree().file("a", randomBytes(3, MIB)).writeFolder(source);
        pushAndCompare(false);
        byte[] intact = Arrays.copyOf(Files.readAllBytes(latest.cuts()), intactBytes);
        Files.write(latest.cuts(), Arrays.copyOf(intact, 10_000));

        assertThat(pushAndCompare(false).bytesRead()).isEqualTo(MIB);
    }

    @Test
    void a_first_snapshot_has_the_files_that_an_earlier_scan_has_hashed() throws Exception {
        new TestTree().file("a", randomBytes(3, MIB + 7)).file("b", "small").writeFolder(source);

        assertThat(pushAndCompare(false).id()).isEqualTo(pushAndCompare(true).id());
    }

    @Test
    @Needs(Ability.EXTENTS) // elsewhere the hole would be read
    void each_pass_over_a_large_tree_reports_progress() throws Exception {
        try (RandomAccessFile file = new RandomAccessFile(source.toFile(), "rw")) {
            file.setLength(1_100L * MIB);
        }
        scan();
        Set<String> steps = new LinkedHashSet<>();
        HashProgress progress = new HashProgress() {
            @Override
            public void hashed(long doneBytes, long totalBytes) {
                steps.add("hashing");
            }

            @Override
            public HashProgress as(String stepName) {
                return (_, _) -> steps.add(stepName);
            }
        };

        TreeScanner.scan(source, ScanOptions.DEFAULT, new TreeMetadata(folder.resolve("next")), latest, progress);

        assertThat(steps).containsExactly("checking", "hashing", "indexing");
    }

    private ScanResult pushAndCompare(boolean withSnapshot) throws Exception {
        TreeMetadata into = new TreeMetadata(folder.resolve("push-" + ++pushes));
        Path snapshot = into.folder().resolve("snapshot");
        SnapshotTarget target = new SnapshotTarget(
                snapshot,
                into.folder().resolve("copied"),
                SnapshotTarget.Base.NONE,
                Writeback.trailing(),
                (_, _) -> {});
        ScanResult result = TreeScanner.scanForPush(
                source, ScanOptions.DEFAULT, into, latest, withSnapshot ? target : null, HashProgress.NONE);
        latest = into;
        List<Path> largeFiles = new ArrayList<>();
        try (TreeIndex index = TreeIndex.open(into.index())) {
            for (TreeEntry.File file : index.files()) {
                Path original = source.resolve(file.path());
                assertThat(file.content()).as(file.path()).isEqualTo(new StreamHasher().hash(original));
                if (withSnapshot)
                    assertThat(Files.mismatch(original, snapshot.resolve(file.path())))
                            .as(file.path())
                            .isEqualTo(-1);
                if (file.isLarge()) largeFiles.add(original);
            }
        }
        assertThat(into.cuts()).hasBinaryContent(SequentialCuts.of(largeFiles));
        return result;
    }
}
