package dev.fileswarm.agent.content.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.Mutations;
import dev.fileswarm.protocol.content.TreeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Indexes, tree ids and patterns from strangers are canonical and safe, or refused in words. */
@Tag("slow")
@Tag("artifacts")
class IndexFuzzTest {
    private static final int INPUTS = 5_000;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void an_index_is_canonical_and_safe_or_refused(long seed) {
        List<byte[]> good = List.of(
                new TestTree().indexBytes(),
                TestTree.singleFile("one", new byte[200]).indexBytes(),
                new TestTree()
                        .folder("...")
                        .folder(".../.a")
                        .link(".../.a/up", "../..")
                        .link(".../.b", ".a/up/x")
                        .folder("..0")
                        .file("..0/é", "")
                        .link("z", "..0/../...")
                        .indexBytes(),
                new TestTree()
                        .folder("bin")
                        .executable("bin/run", "#!")
                        .file("bin.txt", new byte[1 << 20])
                        .file("c", "c")
                        .indexBytes());
        AtomicInteger accepted = new AtomicInteger();

        new Mutations(seed, good).feed(INPUTS, input -> {
            Path file = Files.write(folder.resolve("index"), input);
            try (TreeIndex index = TreeIndex.open(file)) {
                accepted.incrementAndGet();
                assertThat(TreeIndexTest.reencoded(index, folder.resolve("copy")))
                        .isEqualTo(input);
                assertSafe(index);
                Files.delete(folder.resolve("copy"));
            } catch (InvalidIndexException e) {
                assertThat(e).hasMessageMatching("invalid tree index: \\P{Cc}{10,}");
            }
            Files.delete(file);
        });

        assertThat(accepted).hasValueBetween(INPUTS / 100, INPUTS / 2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void a_tree_id_is_canonical_or_refused(long seed) {
        String good = new TestTree().id().toString();
        Mutations.ofTexts(seed, good, good + "-n2").feedTexts(INPUTS, text -> {
            try {
                assertThat(TreeId.parse(text).toString()).isEqualTo(text).matches("tree-[0-9a-f]{64}-[0-9]+");
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageStartingWith("not a tree id");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void a_pattern_is_usable_or_refused(long seed) {
        Mutations.ofTexts(seed, "!/a/**/[!b-d[:digit:]]*.t?t/", "**/\\[x\\]", "[]-]😀*")
                .feedTexts(INPUTS, text -> {
                    try {
                        boolean isIncluded =
                                PathFilter.of(List.of(text), List.of()).selects("a/e.txt/[x]", false);
                        boolean isKept = PathFilter.of(List.of(), List.of(text)).selects("a/e.txt/[x]", false);
                        assertThat(isIncluded).isNotEqualTo(isKept);
                    } catch (IllegalArgumentException e) {
                        assertThat(e).hasMessageStartingWith("invalid pattern");
                    }
                });
    }

    private void assertSafe(TreeIndex index) {
        Set<Path> folders = new HashSet<>(Set.of(folder));
        Set<Path> seen = new HashSet<>();
        for (TreeEntry entry : index.entries()) {
            Path path = folder.resolve(entry.path());
            assertThat(path.normalize()).hasToString(folder + "/" + entry.path());
            assertThat(folders).contains(path.getParent());
            assertThat(seen.add(path)).isTrue();
            if (entry instanceof TreeEntry.Folder) folders.add(path);
        }
        assertThat(index.filesIn(0, index.body().sizeBytes()).stream()
                        .mapToLong(TreeEntry.File::sizeBytes)
                        .sum())
                .isEqualTo(index.totalFileBytes());
        index.firstOutsideLink().ifPresent(link -> assertThat(link.target()).containsPattern("^/|\\.\\."));
    }
}
