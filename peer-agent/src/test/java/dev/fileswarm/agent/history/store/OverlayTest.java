package dev.fileswarm.agent.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.content.tree.chain.CheckpointWriter;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sync's versions, which history records by their edits. */
class OverlayTest {
    private static final ArtifactId DOCS = ArtifactId.parse("anna/docs");

    @TempDir
    Path folder;

    private Instant now = Instant.parse("2027-01-04T00:00:00Z");
    private HistoryStore store;
    private final SortedMap<String, PathEntry> files = new TreeMap<>(TreePaths::compare);
    private final List<ArtifactVersion> versions = new ArrayList<>();
    private final Map<Long, Map<String, String>> expected = new HashMap<>();

    @BeforeEach
    void recordFirstVersion() throws IOException {
        restart();
        files.put("sub", PathEntry.FOLDER);
        for (int number = 0; number < 50; number++) files.put("sub/" + number, file("first " + number));
        recordWhole(nextVersion());
    }

    private void restart() {
        store = new HistoryStore(folder, HistorySize.DEFAULT, DiskRoom.withoutReserve(), () -> now, List::of);
    }

    private static ContentId idOf(String text) {
        StreamHasher hasher = new StreamHasher();
        hasher.update(text.getBytes(StandardCharsets.UTF_8), 0, text.length());
        return hasher.finish();
    }

    private static PathEntry file(String text) {
        return Annex.NONE.entryOf(new TreeEntry.File("", false, idOf(text), 0, 0));
    }

    private ArtifactVersion nextVersion() {
        long number = versions.size() + 1L;
        TreeId tree = ChangeFormat.idOf(
                ("the change that makes version " + number).repeat(9).getBytes(StandardCharsets.UTF_8));
        versions.add(new ArtifactVersion(
                DOCS.owner(),
                DOCS.name(),
                number,
                tree,
                tree.standInForBody(1),
                1,
                files.size(),
                now,
                "",
                Map.of(),
                null));
        expected.put(
                number,
                files.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, file -> EntryText.ofChange(file.getValue()))));
        return versions.getLast();
    }

    private void recordWhole(ArtifactVersion version) throws IOException {
        Path index = Files.createTempFile(folder, "index", "");
        try (CheckpointWriter out = new CheckpointWriter(index)) {
            for (Map.Entry<String, PathEntry> file : files.entrySet()) out.add(file.getKey(), file.getValue());
            out.finish(List.of());
        }
        IndexSeal.seal(version.tree(), index);
        store.record(version, VersionStep.Holding.WHOLE, index);
    }

    /** An empty text deletes the path. */
    private List<Edit> change(Map<String, String> texts) {
        List<Edit> edits = new ArrayList<>();
        texts.forEach((path, text) -> {
            PathEntry former = text.isEmpty() ? files.remove(path) : files.put(path, file(text));
            if (!PathEntry.areEqual(former, files.get(path))) edits.add(new Edit(path, former, files.get(path)));
        });
        return edits;
    }

    private boolean save(Map<String, String> texts) throws IOException {
        TreeId parent = versions.getLast().tree();
        List<Edit> edits = change(texts);
        return store.advance(nextVersion(), parent, edits, Modes.ANY);
    }

    private static Map<String, String> many(int count, String text) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(number -> "sub/" + number, _ -> text));
    }

    /** Returns the numbers of the listed versions that can be rebuilt, after checking their entries. */
    private List<Long> rebuilt() throws IOException {
        List<Long> numbers = new ArrayList<>();
        Path file = folder.resolve("rebuilt");
        try (Timeline timeline = store.open(DOCS)) {
            for (ArtifactVersion version : timeline.records().versions().reversed()) {
                if (!timeline.writeIndex(version.tree(), "", file)) continue;
                Map<String, String> found = new HashMap<>();
                try (TreeIndex index = TreeIndex.open(file)) {
                    index.entries().forEach(entry -> found.put(entry.path(), EntryText.of(entry)));
                }
                assertThat(found.equals(expected.get(version.number())))
                        .as("v%d", version.number())
                        .isTrue();
                numbers.add(version.number());
            }
        }
        return numbers;
    }

    private Path stored(String name) {
        return HistoryFolders.pathOf(StoreFile.HISTORY.in(folder), DOCS).resolve(name);
    }

    private List<String> indexes() {
        return Stream.of(stored("").toFile().list())
                .filter(name -> !name.equals("log"))
                .toList();
    }

    @Test
    void a_save_appends_only_its_own_paths_and_is_there_after_a_restart() throws IOException {
        save(many(500, "second"));
        long before = Files.size(stored("log"));

        save(Map.of("sub/7", "third", "sub/8", "", "new", "new"));
        restart();

        assertThat(Files.size(stored("log")) - before).isLessThan(2_000);
        assertThat(indexes()).containsExactly(versions.getFirst().tree().toString());
        assertThat(rebuilt()).containsExactly(1L, 2L, 3L);
        assertThat(store.records(DOCS).modes()).containsOnlyKeys(2L, 3L);
    }

    @Test
    void many_changes_become_one_new_index() throws IOException {
        save(many(600, "second"));
        save(many(600, "third"));

        assertThat(indexes()).containsExactly(versions.getLast().tree().toString());
        assertThat(store.records(DOCS).overlay()).isNull();
        assertThat(rebuilt()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_step_from_another_version_than_the_last_is_refused() throws IOException {
        change(Map.of("missed", "missed"));
        nextVersion();

        assertThat(save(Map.of("sub/7", "third"))).isFalse();
        assertThat(rebuilt()).containsExactly(1L);
    }

    @Test
    void a_damaged_line_gives_no_wrong_version_and_one_index_repairs_the_later_ones() throws IOException {
        for (String path : List.of("second", "third", "fourth", "fifth")) save(Map.of(path, path));
        Files.writeString(stored("log"), Files.readString(stored("log")).replace("third", "thirt"));
        restart();

        assertThat(rebuilt()).isEmpty();
        assertThat(store.hasWhole(versions.getLast())).isFalse();

        recordWhole(versions.getLast());
        assertThat(rebuilt()).containsExactly(4L, 5L);
    }

    @Test
    void a_loan_needs_no_index_of_a_version_that_the_borrower_has() throws IOException {
        save(Map.of("second", "second"));
        try (Timeline timeline = store.open(DOCS)) {
            Loan.write(timeline, 0, 1 << 20, folder.resolve("loan"));
        }
        save(Map.of("second", "", "third", "third"));
        store.erase(DOCS, 1);

        Loan loan = new Loan(Loan.read(folder.resolve("loan"), DOCS).orElseThrow(), null);
        try (Timeline timeline = store.open(DOCS, List.of(loan))) {
            assertThat(timeline.writeIndex(versions.getFirst().tree(), "", folder.resolve("lent")))
                    .isTrue();
        }
        try (TreeIndex index = TreeIndex.open(folder.resolve("lent"))) {
            assertThat(index.entries())
                    .map(TreeEntry::path)
                    .containsExactlyInAnyOrderElementsOf(expected.get(1L).keySet());
        }
    }

    @Test
    void a_loan_begins_where_a_first_sync_has_ended() throws IOException {
        for (String part : List.of("a", "b"))
            save(IntStream.range(0, 600).boxed().collect(Collectors.toMap(number -> part + number, _ -> "new")));
        save(Map.of("one more", "new"));
        save(many(600, "changed"));

        try (Timeline timeline = store.open(DOCS)) {
            Loan.write(timeline, 0, 1 << 20, folder.resolve("loan"));
        }

        assertThat(Loan.read(folder.resolve("loan"), DOCS).orElseThrow().steps())
                .map(step -> step.version().number() + ": " + step.undo().size())
                .containsExactly("3: 0", "4: 1", "5: 600");
    }

    @Seeds(3)
    void all_listed_versions_survive_thinning_erasing_pushes_and_restarts(long seed) throws IOException {
        Random random = new Random(seed);
        for (int round = 0; round < 40; round++) {
            now = now.plus(Duration.ofMinutes(random.nextInt(40)));
            Map<String, String> texts =
                    Map.of("sub/" + random.nextInt(60), random.nextBoolean() ? "" : "round " + round);
            switch (random.nextInt(10)) {
                case 0 -> restart();
                case 1 -> store.maintain(_ -> true);
                case 2 -> store.erase(DOCS, 1 + random.nextInt(versions.size()));
                case 3 -> {
                    change(random.nextBoolean() ? texts : many(250, "round " + round));
                    recordWhole(nextVersion());
                }
                default -> {
                    if (!save(texts)) recordWhole(versions.getLast());
                }
            }
            if (round % 8 == 7)
                assertThat(rebuilt().reversed())
                        .isEqualTo(store.records(DOCS).versions().stream()
                                .map(ArtifactVersion::number)
                                .toList());
        }
    }
}
