package dev.fileswarm.agent.content.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archives are unpacked by the system's {@code tar}. */
class TarOutputTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Needs(Ability.POSIX_PROGRAMS)
    void a_random_tree_unpacks_to_the_same_folder(long seed) throws Exception {
        String longName = "é".repeat(120);
        TestTree tree = TestTree.random(seed)
                .folder(longName)
                .file(longName + "/" + longName, "long")
                .link("long-link", longName + "/" + longName);

        assertThat(unpacked(tree, PathFilter.ALL)).isEqualTo(described(tree));
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_part_is_written_from_its_ranges_alone() throws Exception {
        byte[] large = TestTree.randomBytes(1, 1_500_000);
        TestTree part = new TestTree().folder("b").file("b/1.keep", "one").file("d.keep", large);
        TestTree whole = new TestTree()
                .file("a", large)
                .folder("b")
                .file("b/1.keep", "one")
                .file("b/2", "two")
                .file("c", large)
                .file("d.keep", large)
                .file("e", large);

        assertThat(unpacked(whole, PathFilter.of(List.of("*.keep"), List.of()))).isEqualTo(described(part));
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_tree_without_a_body_needs_no_bytes() throws Exception {
        TestTree tree = new TestTree().folder("a").file("a/empty", "");

        assertThat(unpacked(tree, PathFilter.ALL)).isEqualTo(described(tree));
    }

    @Test
    void a_wrong_file_id_fails_the_stream() {
        assertThatThrownBy(() -> archive(HostileTree.WRONG_LARGE_FILE_TAIL.tree(), PathFilter.ALL))
                .isInstanceOf(InvalidIndexException.class)
                .hasMessageContaining("id of \"a\"");
    }

    @Test
    void too_few_or_too_many_bytes_are_errors() throws Exception {
        try (TreeIndex index = new TestTree().file("a", "xy").open(folder)) {
            OutputStream nowhere = OutputStream.nullOutputStream();
            TarOutput tar = new TarOutput(index, PathFilter.ALL, "top", nowhere);
            tar.write('x');
            assertThatThrownBy(tar::finish).isInstanceOf(EOFException.class).hasMessageContaining("\"a\"");
            tar.write('y');
            assertThatThrownBy(() -> tar.write('z')).hasMessageContaining("more bytes");
        }
    }

    private SortedMap<String, String> described(TestTree tree) throws IOException {
        return TestTree.describe(tree.writeFolder(folder.resolve("expected")));
    }

    private SortedMap<String, String> unpacked(TestTree tree, PathFilter filter) throws Exception {
        Files.write(folder.resolve("tree.tar"), archive(tree, filter));
        Process tar = new ProcessBuilder("tar", "-xf", "tree.tar")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(tar.getInputStream()).hasContent("");
        assertThat(tar.waitFor()).isZero();
        return TestTree.describe(folder.resolve("top"));
    }

    /** Writes the selected ranges in pieces that ignore their borders. */
    private byte[] archive(TestTree tree, PathFilter filter) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TreeIndex index = tree.open(folder.resolve("metadata"))) {
            byte[] bytes = bytesOf(filter.spansOf(index), tree.bodyBytes());
            TarOutput tar = new TarOutput(index, filter, "top", archive);
            SplittableRandom random = new SplittableRandom(1);
            for (int done = 0; done < bytes.length; ) {
                int count = Math.min(bytes.length - done, 1 + random.nextInt(400_000));
                tar.write(bytes, done, count);
                done += count;
            }
            tar.finish();
        }
        return archive.toByteArray();
    }

    private static byte[] bytesOf(List<ByteSpan> spans, byte[] body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        spans.forEach(span -> bytes.write(body, (int) span.start(), (int) span.lengthBytes()));
        return bytes.toByteArray();
    }
}
