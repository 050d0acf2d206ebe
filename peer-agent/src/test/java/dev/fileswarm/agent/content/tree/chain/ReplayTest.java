package dev.fileswarm.agent.content.tree.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayTest {
    private static final ChainPosition.Parent FIRST =
            new ChainPosition.Parent(1, TreeId.parse("tree-" + "11".repeat(32) + "-312"));
    private static final ChainPosition.Parent LAST =
            new ChainPosition.Parent(9, TreeId.parse("tree-" + "99".repeat(32) + "-99-change"));

    @TempDir
    Path folder;

    @Test
    void the_changes_between_random_trees_lead_to_the_entries_of_the_last() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            Path start = indexOf(TestTree.random(seed));
            Path former = start;
            try (Replay replay = new Replay(start, Annex.NONE, folder)) {
                for (int step = 1; step <= 3; step++) {
                    Path next = indexOf(TestTree.random(seed + 100L * step));
                    assertThat(replay.apply(change(editsBetween(former, next)))).isTrue();
                    former = next;
                }
                replay.write(LAST, folder.resolve("derived"));
            }
            assertThat(editsBetween(former, folder.resolve("derived")))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void a_change_that_does_not_apply_is_skipped_whole() throws IOException {
        Path start = indexOf(new TestTree().folder("a").file("a/b", "text"));
        try (Replay replay = new Replay(start, Annex.NONE, folder)) {
            Edit valid = new Edit("z", null, PathEntry.FOLDER);
            assertThat(replay.apply(
                            change(List.of(new Edit("a", PathEntry.FOLDER, new PathEntry.Link("/etc")), valid))))
                    .isFalse();
            assertThat(replay.apply(change(List.of(new Edit("a/b/c", null, PathEntry.FOLDER), valid))))
                    .isFalse();
            assertThat(replay.apply(change(List.of(new Edit("a/b", null, PathEntry.FOLDER), valid))))
                    .isFalse();
            replay.write(LAST, folder.resolve("derived"));
        }
        assertThat(editsBetween(start, folder.resolve("derived"))).isEmpty();
    }

    @Test
    void times_and_earlier_versions_pass_through_merges_and_checkpoints() throws IOException {
        ContentId content = TestTree.idOf(new byte[] {1});
        List<Edit> many = IntStream.range(0, 60_000)
                .mapToObj(number ->
                        new Edit("%05d".formatted(number), null, new PathEntry.File(content, false, number + 1)))
                .toList();
        try (Replay replay = new Replay(indexOf(new TestTree().file("old", "text")), Annex.NONE, folder)) {
            replay.apply(change(many));
            replay.apply(change(List.of(new Edit("00000", many.getFirst().next(), null))));
            replay.write(LAST, folder.resolve("checkpoint")).write(folder.resolve("annex"));
        }

        Annex annex = Annex.read(folder.resolve("annex"));
        assertThat(annex.versions()).containsExactly(Annex.Mark.of(FIRST), Annex.Mark.of(LAST));
        try (Replay replay = new Replay(folder.resolve("checkpoint"), annex, folder)) {
            assertThat(replay.find("59999")).isEqualTo(many.getLast().next());
            assertThat(replay.find("old")).hasFieldOrPropertyWithValue("modifiedNanos", PathEntry.File.NO_TIME);
            assertThat(replay.find("00000")).isNull();
        }
        assertThat(folder).isDirectoryNotContaining("glob:**/next*");
        Files.write(folder.resolve("annex"), Arrays.copyOf(Files.readAllBytes(folder.resolve("annex")), 21));
        assertThatThrownBy(() -> Annex.read(folder.resolve("annex"))).isInstanceOf(InvalidIndexException.class);
    }

    @Test
    void a_seal_ties_an_index_to_one_change_and_shows_damage() throws IOException {
        Path index = indexOf(new TestTree().file("a", "text"));
        assertThat(IndexSeal.isIndexOf(LAST.tree(), index)).isFalse();
        IndexSeal.seal(LAST.tree(), index);

        assertThat(IndexSeal.isIndexOf(LAST.tree(), index)).isTrue();
        assertThat(IndexSeal.isIndexOf(ChangeFormat.idOf(new byte[1]), index)).isFalse();
        byte[] bytes = Files.readAllBytes(index);
        bytes[bytes.length - 1]++;
        assertThat(IndexSeal.isIndexOf(LAST.tree(), Files.write(index, bytes))).isFalse();
    }

    private Path indexOf(TestTree tree) throws IOException {
        return Files.write(Files.createTempFile(folder, "index", ""), tree.indexBytes());
    }

    private static Change change(List<Edit> edits) {
        return new Change(ChainPosition.first("latest", FIRST), 0, edits);
    }

    private static List<Edit> editsBetween(Path former, Path next) throws IOException {
        Function<TreeEntry, PathEntry> convert = entry -> entry == null ? null : Annex.NONE.entryOf(entry);
        try (TreeIndex before = TreeIndex.open(former);
                TreeIndex after = TreeIndex.open(next)) {
            return StreamSupport.stream(after.changesSince(before).spliterator(), false)
                    .map(pair -> new Edit(pair.any().path(), convert.apply(pair.former()), convert.apply(pair.next())))
                    .toList();
        }
    }
}
