package dev.fileswarm.agent.content.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("artifacts")
class TreeIndexTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void a_random_tree_is_decoded_and_encoded_to_the_same_bytes(long seed) throws Exception {
        TestTree tree = TestTree.random(seed);
        byte[] body = tree.bodyBytes();
        try (TreeIndex index = tree.open(folder)) {
            assertThat(reencoded(index, folder.resolve("copy"))).isEqualTo(tree.indexBytes());
            assertThat(TreeIndex.idOf(folder.resolve("copy"))).isEqualTo(tree.id());
            for (TreeEntry.File file : index.files()) {
                byte[] bytes = Arrays.copyOfRange(body, (int) file.bodyOffset(), (int) file.bodyEnd());
                assertThat(TestTree.idOf(bytes)).isEqualTo(file.content());
            }
            assertThat(list(index.entries()).stream().map(TreeEntry::path)).isSortedAccordingTo(TreePaths::compare);
            assertThat(index.firstOutsideLink()).isEmpty();
            assertThat(index.firstCollision(true, true)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void look_ups_agree_with_a_linear_search(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        try (TreeIndex index = TestTree.random(seed).open(folder)) {
            List<TreeEntry.File> files = list(index.files());
            for (TreeEntry.File near : files) {
                long offset = Math.max(0, near.bodyEnd() + random.nextInt(-1, 2));
                long length = 1L << random.nextInt(22);
                assertThat(index.filesIn(offset, length))
                        .isEqualTo(files.stream()
                                .filter(file -> file.sizeBytes() > 0)
                                .filter(file -> file.bodyEnd() > offset && file.bodyOffset() < offset + length)
                                .toList());
            }
            for (TreeEntry entry : index.entries()) {
                assertThat(index.find(entry.path())).contains(entry);
                assertThat(index.find(entry.path() + "!")).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void a_completed_draft_has_the_bytes_and_the_outline_of_the_index(long seed) throws Exception {
        TestTree tree = TestTree.random(seed).file("zz-large", "x".repeat(1 << 20));
        Path draftFile = folder.resolve("draft");
        Path completed = folder.resolve("completed");
        try (TreeIndex index = tree.open(folder);
                BlockHashFile roots = BlockHashFile.open(folder.resolve("roots"))) {
            try (IndexWriter draft = new IndexWriter(draftFile, false)) {
                for (TreeEntry entry : index.entries()) {
                    if (entry instanceof TreeEntry.File file) {
                        draft.addFile(file.path(), file.isExecutable(), file.sizeBytes(), MerkleTree.emptyRoot());
                        roots.write(file.number(), file.content().root().toBytes());
                    } else {
                        draft.add(entry);
                    }
                }
                draft.finish(MerkleTree.emptyRoot());
            }
            try (TreeIndex draft = TreeIndex.open(draftFile)) {
                draft.writeCompleted(completed, roots.cursor(), index.body().root());
            }
            assertThat(completed).hasBinaryContent(tree.indexBytes());
            try (TreeIndex reopened = TreeIndex.open(completed)) {
                assertThat(list(reopened.largeFiles())).isNotEmpty().isEqualTo(list(index.largeFiles()));
                assertThat(list(reopened.entries())).isEqualTo(list(index.entries()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_index_that_was_valid_is_validated_again_once_its_bytes_differ(boolean isSettled) throws Exception {
        byte[] valid = new TestTree().file("name", "x").indexBytes();
        Path file = Files.write(folder.resolve("index"), valid);
        if (isSettled) {
            TimestampGuard timestamps = new TimestampGuard();
            timestamps.note(FileIdentity.of(file));
            await().until(() -> timestamps.isSettledAt(Instant.now()));
        }
        TreeIndex.open(file).close();

        Files.writeString(
                file,
                new String(valid, StandardCharsets.ISO_8859_1).replace("name", "../x"),
                StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> TreeIndex.open(file)).isInstanceOf(InvalidIndexException.class);
    }

    @Test
    void segments_tile_the_body() throws Exception {
        try (TreeIndex index = TestTree.random(1).open(folder)) {
            long offset = 0;
            for (Segment segment : index.segments()) {
                assertThat(segment.firstBlock() * ChunkLayout.BLOCK_BYTES).isEqualTo(offset);
                assertThat(segment.files()).isEqualTo(index.filesIn(offset, segment.fileBytes()));
                offset += segment.fileBytes() + segment.paddingBytes();
            }
            assertThat(offset).isEqualTo(index.body().sizeBytes());
        }
    }

    @Test
    void look_ups_work_after_long_paths_have_thinned_the_checkpoints() throws Exception {
        String deep = writeDeepIndex(40_000);
        try (TreeIndex index = TreeIndex.open(folder.resolve("index"))) {
            for (int number = 0; number < 40_000; number += 997) {
                TreeEntry.File file = (TreeEntry.File)
                        index.find(deep + "/" + (1_000_000 + number)).orElseThrow();
                assertThat(file.number()).isEqualTo(number);
                assertThat(index.filesIn(file.bodyOffset(), 1)).containsExactly(file);
            }
        }
    }

    @Test
    void a_small_index_that_expands_to_too_many_path_bytes_is_refused() throws Exception {
        Path file = folder.resolve("index");
        try (IndexWriter writer = new IndexWriter(file, false)) {
            String deep = addDeepFolders(writer);
            for (int number = 0; number < 200_000; number++) writer.addFolder(deep + "/" + (1_000_000 + number));
            writer.finish(MerkleTree.emptyRoot());
        }

        assertThat(Files.size(file)).isLessThan(2_000_000);
        assertThatThrownBy(() -> TreeIndex.open(file)).hasMessageContaining("more than 800000000 bytes together");
    }

    @Test
    void the_body_of_a_single_file_tree_is_the_file() throws Exception {
        byte[] bytes = TestTree.randomBytes(1, 300_001);
        try (TreeIndex index = TestTree.singleFile("model.bin", bytes).open(folder)) {
            assertThat(index.isSingleFile()).isTrue();
            assertThat(index.entries()).containsExactly(new TreeEntry.File("model.bin", false, index.body(), 0, 0));
            assertThat(index.body()).isEqualTo(TestTree.idOf(bytes));
        }
    }

    @Test
    void an_interrupt_does_not_close_the_index() throws Exception {
        try (TreeIndex index = new TestTree().file("a", "x").open(folder)) {
            Thread.currentThread().interrupt();
            List<TreeEntry.File> whileInterrupted = index.filesIn(0, 1);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(whileInterrupted).hasSize(1).isEqualTo(index.filesIn(0, 1));
        }
    }

    @Test
    void a_missing_index_is_not_called_invalid() {
        assertThatThrownBy(() -> TreeIndex.open(folder.resolve("none"))).isInstanceOf(NoSuchFileException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "., true",
        "../.., true",
        "../../.., false",
        "../../missing/x, true",
        ".././/b/, true",
        "link, true",
        "../../root/a/b, true",
        "../../root/.., false",
        "../../down/../.., true",
        "../../down/../../.., false",
        "../b/../../a, true",
        "missing/../x, false",
        "link/.., false"
    })
    void a_link_is_resolved_through_the_other_links(String target, boolean staysInside) throws Exception {
        TestTree tree =
                new TestTree().folder("a").folder("a/b").link("root", ".").link("down", "root/a/b");
        try (TreeIndex index = tree.link("a/b/link", target).open(folder)) {
            assertThat(index.firstOutsideLink().isEmpty()).isEqualTo(staysInside);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Makefile, makefile, true, false, CASE",
        "Makefile, makefile, false, true,",
        "STRASSE, straße, true, false, CASE",
        "e\u0301, \u00e9, false, true, NORMALIZATION",
        "e\u0301, \u00e9, true, false,",
        "E\u0301, \u00e9, true, true, CASE",
        "E\u0301, \u00e9, false, true,"
    })
    void names_collide_only_in_the_ways_asked_for(
            String first, String second, boolean byCase, boolean byNormalization, NameCollision.Kind kind)
            throws Exception {
        TestTree tree =
                new TestTree().folder(first).folder(second).folder(first + "/x").folder(second + "/x");
        try (TreeIndex index = tree.open(folder)) {
            assertThat(index.collisions(byCase, byNormalization, 10))
                    .isEqualTo(kind == null ? List.of() : List.of(new NameCollision(first, second, kind)));
        }
    }

    static byte[] reencoded(TreeIndex index, Path file) throws IOException {
        try (IndexWriter writer = new IndexWriter(file, index.isSingleFile())) {
            for (TreeEntry entry : index.entries()) {
                switch (entry) {
                    case TreeEntry.Folder(String path) -> writer.addFolder(path);
                    case TreeEntry.Link(String path, String target) -> writer.addLink(path, target);
                    case TreeEntry.File each ->
                        writer.addFile(
                                each.path(),
                                each.isExecutable(),
                                each.sizeBytes(),
                                each.content().root());
                }
            }
            writer.finish(index.body().root());
        }
        return Files.readAllBytes(file);
    }

    private String writeDeepIndex(int files) throws IOException {
        try (IndexWriter writer = new IndexWriter(folder.resolve("index"), false)) {
            String deep = addDeepFolders(writer);
            for (int number = 0; number < files; number++) {
                writer.addFile(deep + "/" + (1_000_000 + number), false, 100, MerkleTree.emptyRoot());
            }
            writer.finish(MerkleTree.emptyRoot());
            return deep;
        }
    }

    /** Returns a path of 4,015 bytes. */
    private static String addDeepFolders(IndexWriter writer) throws IOException {
        List<String> names = new ArrayList<>();
        while (names.size() < 16) {
            names.add("d".repeat(250));
            writer.addFolder(String.join("/", names));
        }
        return String.join("/", names);
    }

    private static <T> List<T> list(Iterable<T> values) {
        return StreamSupport.stream(values.spliterator(), false).toList();
    }
}
