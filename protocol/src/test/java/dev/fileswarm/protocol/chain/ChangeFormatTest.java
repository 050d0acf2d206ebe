package dev.fileswarm.protocol.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.content.PathRules;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the parser against docs/internals/change-vectors.txt, and against random changes. */
class ChangeFormatTest {
    private static final Path VECTORS = Path.of("..", "docs", "internals", "change-vectors.txt");
    private static final ChainPosition FIRST = ChainPosition.first(
            "latest", new ChainPosition.Parent(1, TreeId.parse("tree-" + "11".repeat(32) + "-312")));

    static Stream<String> valid() throws IOException {
        return Files.readAllLines(VECTORS).stream().filter(line -> line.startsWith("valid "));
    }

    static Stream<String> invalid() throws IOException {
        return Files.readAllLines(VECTORS).stream().filter(line -> line.startsWith("invalid "));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("valid")
    void a_valid_vector_has_its_id_and_its_edits_and_one_encoding(String line) {
        String[] fields = line.split(" \\| ?", -1);
        byte[] bytes = HexFormat.of().parseHex(fields[1]);
        Change change = ChangeFormat.decode(bytes);

        assertThat(ChangeFormat.idOf(bytes)).isEqualTo(TreeId.parse(fields[2])).hasToString(fields[2]);
        assertThat(change.edits().stream().map(ChangeFormatTest::describe).collect(Collectors.joining(" ")))
                .isEqualTo(fields[3]);
        assertThat(ChangeFormat.encode(change)).isEqualTo(bytes);
        assertThat(ChangeFormat.check(bytes)).isEqualTo(change.position());
    }

    private static String describe(Edit edit) {
        String sign = edit.former() == null ? "+" : edit.next() == null ? "-" : "~";
        return sign + edit.path() + (edit.movedFrom() == null ? "" : "<" + edit.movedFrom());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("invalid")
    void an_invalid_vector_is_refused_for_its_reason(String line) {
        String[] fields = line.split(" \\| ", -1);
        assertThatThrownBy(() -> ChangeFormat.check(HexFormat.of().parseHex(fields[1])))
                .as(fields[0])
                .isInstanceOf(InvalidChangeException.class)
                .hasMessageStartingWith(fields[2]);
    }

    @Test
    void a_damaged_change_is_refused_or_is_another_change_with_exactly_these_bytes() {
        int refused = 0;
        for (int seed = 0; seed < 5_000; seed++) {
            Random random = new Random(seed);
            Change change = new Change(FIRST, 0, editsBetween(randomTree(random), randomTree(random)));
            byte[] bytes = ChangeFormat.encode(change);
            assertThat(ChangeFormat.decode(bytes)).as("seed %d", seed).isEqualTo(change);

            byte[] damaged =
                    Arrays.copyOf(bytes, random.nextInt(8) == 0 ? random.nextInt(bytes.length + 9) : bytes.length);
            for (int count = 1 + random.nextInt(3); count > 0 && damaged.length > 0; count--)
                damaged[random.nextInt(damaged.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : "/.\0-df".charAt(random.nextInt(6)));
            try {
                Change other = ChangeFormat.decode(damaged);
                assertThat(ChangeFormat.encode(other)).as("seed %d", seed).isEqualTo(damaged);
                other.edits()
                        .forEach(edit -> assertThat(edit.path().split("/", -1)).doesNotContain("", ".", ".."));
            } catch (InvalidChangeException expected) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 4_900);
    }

    @Test
    void a_change_beyond_the_limit_is_refused_by_its_size() {
        assertThatThrownBy(() -> ChangeFormat.check(new byte[ChangeFormat.MAX_BYTES + 1]))
                .hasMessage("has more than 8388608 bytes");
    }

    @Test
    void the_edits_between_two_trees_apply_and_no_others_leave_a_broken_tree() {
        for (int seed = 0; seed < 3_000; seed++) {
            Random random = new Random(seed);
            Tree before = randomTree(random);
            List<Edit> edits = editsBetween(before, randomTree(random));
            assertThat(before.accepts(edits)).as("seed %d", seed).isTrue();

            List<Edit> some = edits.stream().filter(_ -> random.nextInt(4) > 0).toList();
            assertThat(before.accepts(some))
                    .as("seed %d", seed)
                    .isEqualTo(before.after(some).isWhole());
            if (!edits.isEmpty())
                assertThat(before.after(edits).accepts(edits))
                        .as("seed %d", seed)
                        .isFalse();
        }
    }

    @Test
    void each_part_of_a_large_change_fits_and_applies() {
        Tree before = new Tree(new TreeMap<>(PathRules::compare));
        Tree after = new Tree(new TreeMap<>(PathRules::compare));
        before.entries().putAll(Map.of("a", PathEntry.FOLDER, "b", file(1)));
        after.entries().putAll(Map.of("a", file(2), "b", PathEntry.FOLDER));
        for (int number = 0; number < 70_000; number++) before.entries().put("a/" + number, file(3));
        for (int number = 0; number < 30_000; number++) after.entries().put("b/" + "n".repeat(240) + number, file(3));

        List<List<Edit>> parts = Change.split(editsBetween(before, after));

        assertThat(parts).hasSize(3);
        for (List<Edit> part : parts) {
            assertThat(ChangeFormat.check(ChangeFormat.encode(new Change(FIRST, 0, part))))
                    .isEqualTo(FIRST);
            assertThat(before.accepts(part)).isTrue();
            before = before.after(part);
        }
        assertThat(before).isEqualTo(after);
    }

    private record Tree(SortedMap<String, PathEntry> entries) implements TreeState {
        @Override
        public PathEntry find(String path) {
            return entries.get(path);
        }

        @Override
        public Stream<String> pathsBelow(String folder) {
            return entries.keySet().stream().filter(path -> path.startsWith(folder + "/"));
        }

        Tree after(List<Edit> edits) {
            Tree next = new Tree(new TreeMap<>(entries));
            edits.forEach(edit -> next.entries.compute(edit.path(), (_, _) -> edit.next()));
            return next;
        }

        boolean isWhole() {
            return entries.keySet().stream()
                    .allMatch(path -> !path.contains("/")
                            || find(path.substring(0, path.lastIndexOf('/'))) instanceof PathEntry.Folder);
        }
    }

    private static Tree randomTree(Random random) {
        Tree tree = new Tree(new TreeMap<>(PathRules::compare));
        fill(tree, "", random);
        return tree;
    }

    private static void fill(Tree tree, String prefix, Random random) {
        for (String name : List.of("a", "a.é", "\uD83D\uDE00")) {
            int kind = random.nextInt(prefix.length() > 4 ? 3 : 5);
            if (kind == 0) continue;
            tree.entries()
                    .put(
                            prefix + name,
                            kind == 1
                                    ? file(random.nextInt(3))
                                    : kind == 2 ? new PathEntry.Link("../" + name) : PathEntry.FOLDER);
            if (kind > 2) fill(tree, prefix + name + "/", random);
        }
    }

    private static PathEntry file(int seed) {
        return new PathEntry.File(
                new ContentId(Digest.sha256("" + seed), ChunkLayout.standard(seed + 1)), seed == 2, -seed);
    }

    private static List<Edit> editsBetween(Tree before, Tree after) {
        return Stream.concat(before.entries().keySet().stream(), after.entries().keySet().stream())
                .distinct()
                .sorted(PathRules::compare)
                .map(path -> new Edit(path, before.find(path), after.find(path)))
                .filter(edit -> !PathEntry.areEqual(edit.former(), edit.next()))
                .toList();
    }
}
