package dev.fileswarm.agent.swarm.tree.reuse;

import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.cuts.Chunker;
import dev.fileswarm.agent.content.tree.cuts.Span;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.content.tree.staging.KeptFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CutListTest {
    private static final int MIB = 1 << 20;
    private static final byte[] HEADER = "FSCUTS\1".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path folder;

    private static List<String> piecesOf(byte[] bytes) throws IOException {
        return piecesOf(bytes, bytes.length);
    }

    private static List<String> piecesOf(byte[] bytes, int stepBytes) throws IOException {
        List<String> pieces = new ArrayList<>();
        Chunker chunker = new Chunker(
                new Span(0, bytes.length),
                (_, length, fingerprint) -> pieces.add("%d %016x".formatted(length, fingerprint)));
        for (int at = 0; at < bytes.length; at += stepBytes)
            chunker.update(ByteBuffer.wrap(bytes).slice(at, Math.min(stepBytes, bytes.length - at)));
        return pieces;
    }

    @Test
    void pieces_are_those_of_the_documented_example() throws Exception {
        String numbers = IntStream.rangeClosed(1, 10_000)
                .mapToObj(number -> number + "\n")
                .collect(Collectors.joining());

        assertThat(Files.readString(Path.of("../docs/internals/tree-format.md")))
                .contains(String.join("\n", piecesOf(numbers.getBytes(StandardCharsets.US_ASCII))));
    }

    @Test
    void cut_points_move_with_the_data() throws Exception {
        byte[] bytes = randomBytes(1, 4 * MIB);
        List<String> shifted = piecesOf(Arrays.copyOfRange(bytes, 1_001, bytes.length));
        assertThat(shifted).hasSizeBetween(256, 400);

        shifted.removeAll(piecesOf(bytes));

        assertThat(shifted).hasSizeBetween(1, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 63, 4_096, 4_097, 12_288, 65_536, 65_537})
    void pieces_do_not_depend_on_how_the_bytes_arrive(int stepBytes) throws Exception {
        byte[] bytes = randomBytes(2, MIB);
        Arrays.fill(bytes, 300_000, 500_000, (byte) 0);

        assertThat(piecesOf(bytes, stepBytes)).isEqualTo(piecesOf(bytes));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_former_file_is_read_only_if_its_own_list_is_unusable(boolean isUsable) throws Exception {
        byte[] bytes = randomBytes(6, 2 * MIB);
        TreeMetadata former = writeVersion("v1", bytes);
        TreeMetadata next = writeVersion("v2", Arrays.copyOfRange(bytes, 1_001, bytes.length));
        if (!isUsable) Files.write(former.cuts(), HEADER);
        AtomicLong readBytes = new AtomicLong();

        try (TreeIndex formerIndex = TreeIndex.open(former.index());
                TreeIndex index = TreeIndex.open(next.index())) {
            HeldTree held = new Copy(formerIndex, folder.resolve("v1"), Optional.of(former.cuts()));
            ReuseSearch search = new ReuseSearch(
                    index, PathFilter.ALL, KeptFiles.none(index, folder), (done, _) -> readBytes.set(done));
            search.findEqualFilesIn(held);
            search.addChangedFilesOf(held);

            assertThat(search.finish(next.cuts())
                            .changedFiles()
                            .shiftsOf(index.files().iterator().next(), folder.resolve("v1/a"))
                            .values())
                    .containsExactly(1_001L);
            assertThat(readBytes).hasValue(isUsable ? 0 : bytes.length);
        }
    }

    private TreeMetadata writeVersion(String name, byte[] bytes) throws Exception {
        TestTree tree = new TestTree().file("a", bytes);
        TreeMetadata metadata = new TreeMetadata(folder.resolve(name + "-metadata"));
        TreeScanner.scanForPush(
                tree.writeFolder(folder.resolve(name)), ScanOptions.DEFAULT, metadata, null, null, HashProgress.NONE);
        return metadata;
    }

    private record Copy(TreeIndex index, Path root, Optional<Path> cutList) implements HeldTree {
        @Override
        public Optional<Path> findUnchanged(TreeEntry.File file) {
            return Optional.of(root.resolve(file.path()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 100, 5_000})
    void a_list_that_does_not_fit_its_index_is_ignored(int length) throws Exception {
        byte[] list = Arrays.copyOf(HEADER, length);
        for (int at = HEADER.length; at < length; at++) list[at] = (byte) 0xEE;

        try (TreeIndex index = new TestTree().file("a", randomBytes(5, MIB)).open(folder.resolve("metadata"))) {
            assertThat(ChangedFiles.read(Files.write(folder.resolve("cuts"), list), index, _ -> true))
                    .isSameAs(ChangedFiles.NONE);
        }
    }
}
