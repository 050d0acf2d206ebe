package dev.fileswarm.agent.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.ExcerptWriter;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention on a real disk, with a clock that the test moves. */
class HistoryStoreTest {
    private static final ArtifactId DOCS = ArtifactId.parse("anna/docs");

    @TempDir
    Path folder;

    private Instant now = Instant.parse("2027-01-04T00:00:00Z");
    private HistoryStore store;
    private Map<String, String> files = Map.of();
    private long number;
    private List<Pin> pins = List.of();

    @BeforeEach
    void open() throws IOException {
        open(folder, HistorySize.DEFAULT);
    }

    private void open(Path home, HistorySize size) throws IOException {
        store = new HistoryStore(home, size, DiskRoom.withoutReserve(), () -> now, () -> pins);
    }

    private static TreeEntry.File entry(String path, String text) {
        StreamHasher hasher = new StreamHasher();
        hasher.update(text.getBytes(StandardCharsets.UTF_8), 0, text.length());
        return new TreeEntry.File(path, false, hasher.finish(), 0, 0);
    }

    /** Stands for a cache that has one text. */
    private static Intake.Originals cacheOf(String text) {
        return new Intake.Originals() {
            @Override
            public boolean has(TreeEntry.File file) {
                return true;
            }

            @Override
            public boolean preserve(TreeEntry.File file, Path target) throws IOException {
                return Files.exists(Files.writeString(target, text));
            }
        };
    }

    private void push(Map<String, String> next) throws Exception {
        Intake intake = new Intake(store, new Intake.Origin(DOCS, number, false, null, folder));
        for (Map.Entry<String, String> file : files.entrySet()) {
            if (!file.getValue().equals(next.get(file.getKey())))
                intake.addOriginal(
                        entry(file.getKey(), file.getValue()),
                        next.containsKey(file.getKey()) ? KeptFile.Reason.REPLACED : KeptFile.Reason.DELETED,
                        cacheOf(file.getValue()));
        }
        intake.finish();
        files = new TreeMap<>(next);
        Path index = folder.resolve("index" + ++number);
        try (ExcerptWriter out = new ExcerptWriter(index, false)) {
            for (Map.Entry<String, String> file : files.entrySet()) out.add(entry(file.getKey(), file.getValue()));
            out.finish();
        }
        try (TreeIndex written = TreeIndex.open(index)) {
            store.record(
                    new ArtifactVersion(
                            new PeerName("anna"),
                            new ArtifactName("docs"),
                            number,
                            TreeIndex.idOf(index),
                            written.body(),
                            0,
                            0,
                            now,
                            "",
                            Map.of(),
                            null),
                    VersionStep.Holding.WHOLE,
                    index);
        }
    }

    private void pass(Duration time) throws IOException {
        now = now.plus(time);
        store.maintain(_ -> true);
    }

    /** Checks that each listed version can be rebuilt, and returns those that have all their files, oldest first. */
    private List<Long> restorable() throws IOException {
        List<Long> numbers = new ArrayList<>();
        try (Timeline timeline = store.open(DOCS)) {
            for (ArtifactVersion version : timeline.records().versions().reversed()) {
                assertThat(timeline.writeIndex(version.tree(), "", folder.resolve("rebuilt")))
                        .isTrue();
                try (TreeIndex index = TreeIndex.open(folder.resolve("rebuilt"))) {
                    if (PathFilter.ALL
                            .filesOf(index)
                            .allMatch(file -> Files.exists(timeline.fileOf(file.content()))
                                    || entry("", files.getOrDefault(file.path(), ""))
                                            .content()
                                            .equals(file.content()))) numbers.add(version.number());
                }
            }
        }
        return numbers;
    }

    private boolean has(String text) {
        return Files.exists(fileOf(DOCS, text));
    }

    private Path fileOf(ArtifactId artifact, String text) {
        try {
            return store.fileOf(artifact, entry("", text).content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void it_thins_to_hours_and_days_and_ends_after_thirty() throws Exception {
        for (int save = 0; save < 12; save++) {
            push(Map.of("a", "a" + save, "b", "b" + save / 5));
            pass(Duration.ofMinutes(15));
        }
        pass(Duration.ofMinutes(15));
        assertThat(restorable()).containsExactly(1L, 4L, 8L, 10L, 11L, 12L);
        pass(Duration.ofDays(14));
        pass(Duration.ofDays(14));
        assertThat(restorable()).containsExactly(1L, 12L);
        pass(Duration.ofDays(2));
        assertThat(restorable()).containsExactly(12L);
        assertThat(store.usage().bytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -365})
    void a_jump_of_the_clock_erases_nothing(int days) throws Exception {
        for (int save = 0; save < 4; save++) push(Map.of("a", "a" + save));
        open();
        pass(Duration.ofDays(days));
        assertThat(restorable()).hasSize(4);
        open();
        pass(Duration.ofDays(2));
        assertThat(restorable()).containsExactly(1L, 4L);
    }

    @Test
    void the_last_state_of_a_deleted_file_goes_last() throws Exception {
        open(folder, HistorySize.of(64 << 10));
        push(Map.of("a", "first", "gone", "draft"));
        push(Map.of("a", "first", "gone", "final"));
        push(Map.of("a", "first"));
        pass(Duration.ofDays(1));
        for (int save = 0; save < 30; save++) push(Map.of("a", "a" + save));

        assertThat(store.usage().bytes()).isBetween(32L << 10, 65L << 10);
        assertThat(Stream.of("draft", "final", "a0", "a28").filter(this::has)).containsExactly("final", "a28");
    }

    @Test
    void versions_on_both_sides_of_a_stored_index_survive_an_erasure() throws Exception {
        Map<String, String> many = new HashMap<>(Map.of("a", "clean"));
        for (int file = 0; file < 300; file++) many.put("many/" + file, "same");
        push(Map.of("a", "first"));
        push(Map.of("a", "secret"));
        push(Map.of("a", "secret", "b", "b"));
        push(many);

        store.erase(DOCS, 3);
        assertThat(restorable()).containsExactly(1L, 2L, 4L);
        store.erase(DOCS, 2);
        assertThat(restorable()).containsExactly(1L, 4L);
        assertThat(has("secret")).isFalse();
    }

    @Test
    void it_gives_way_on_a_full_disk_but_keeps_the_first_and_last_state_of_the_day() throws Exception {
        Path home = Files.createDirectory(folder.resolve("disk"));
        try (SmallDisk _ = SmallDisk.mount(home, 24 << 10)) {
            open(home, HistorySize.DEFAULT);
            for (String letter : List.of("a", "b", "c", "d", "e")) push(Map.of("a", letter.repeat(2 << 20)));

            assertThat(store.giveWay(home, 100 << 20, false)).isEmpty();
            assertThat(restorable()).hasSize(5);
            assertThat(store.giveWay(home, 21 << 20, false)
                            .orElseThrow()
                            .paths()
                            .paths())
                    .containsExactly("anna/docs/a");
            assertThat(restorable()).hasSize(5);
            assertThat(store.giveWay(home, 14 << 20, false)).isEmpty();
            assertThat(restorable()).containsExactly(1L, 3L, 4L, 5L);
            assertThat(store.giveWay(home, 19 << 20, false)).isEmpty();
            assertThat(restorable()).containsExactly(1L, 4L, 5L);
            assertThat(store.giveWay(home, 21 << 20, true)).isEmpty();
            assertThat(restorable()).containsExactly(4L, 5L);
            assertThat(store.records(DOCS).evicted())
                    .extracting(KeptFile::version)
                    .containsOnly(1L, 2L, 3L);

            assertThat(store.giveWay(home, 23 << 20, true)).isEmpty();
            Files.write(home.resolve("download"), new byte[23 << 20]);
            push(Map.of("a", "f"));
            assertThat(store.records(DOCS).evicted())
                    .extracting(KeptFile::version)
                    .contains(4L, 5L);
        }
    }

    @Test
    void equal_modes_are_stored_once_and_outlive_their_first_version() throws Exception {
        Modes.Builder builder = new Modes.Builder();
        builder.addFile("private-key", 0600);
        Modes modes = builder.build(false);
        for (int version = 1; version <= 3; version++) {
            push(Map.of("a", "text " + version));
            store.recordModes(DOCS, version, modes);
        }
        Path log = store.fileOf(DOCS, entry("a", "").content()).resolveSibling("log");
        assertThat(Files.readString(log)).containsOnlyOnce("private-key");

        store.erase(DOCS, 1);
        assertThat(HistoryLog.read(log).modes()).isEqualTo(Map.of(2L, modes, 3L, modes));
        Files.writeString(log, Files.readString(log).replace("private-key", "damaged"));
        assertThat(HistoryLog.read(log).modes()).isEmpty();
    }

    @Test
    void private_files_are_no_source_for_a_public_version_that_only_names_them() throws Exception {
        push(Map.of("a", "a"));
        ArtifactVersion version = store.records(DOCS).versions().getFirst();
        store.erase(DOCS);
        store.record(version, VersionStep.Holding.PART, folder.resolve("index1"));
        TreeRequest request = TreeRequest.of(version, List.of(), List.of(), false);
        assertThat(store.records(DOCS).isSourceFor(request)).isTrue();

        Intake intake = new Intake(store, new Intake.Origin(DOCS, 0, true, null, folder));
        intake.addOriginal(entry("pay", "a"), KeptFile.Reason.DELETED, cacheOf("a"));
        intake.finish();

        assertThat(store.records(DOCS).isSourceFor(request)).isFalse();
    }

    @Test
    void a_pin_outlasts_the_budget_and_the_thirty_days_for_its_path_only() throws Exception {
        open(folder, HistorySize.of(64 << 10));
        push(Map.of("a", "linked", "b", "other"));
        pins = List.of(new Pin(store.records(DOCS).versions().getFirst(), "a"));
        for (int save = 0; save < 30; save++) push(Map.of("a", "a" + save, "b", "b"));
        for (int week = 0; week < 5; week++) pass(Duration.ofDays(7));
        assertThat(Stream.of("linked", "other").filter(this::has)).containsExactly("linked");
        assertThat(store.records(DOCS).versions()).hasSize(2);

        pins = List.of();
        pass(Duration.ofDays(1));
        assertThat(has("linked")).isFalse();
    }

    @Test
    void no_disk_takes_the_folders_of_two_artifacts_for_one() {
        List<String> names = List.of(
                "paper",
                "Paper",
                "paper.",
                "strasse",
                "stra\u00dfe",
                "caf\u00e9",
                "CAF\u00c9",
                "k",
                "\u212b",
                "x".repeat(255));

        assertThat(names.stream().map(name -> folderOf("anna/" + name)))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[a-z0-9+=]{1,255}"));
        assertThat(folderOf("ANNA/cafe\u0301")).isEqualTo(folderOf("anna/caf\u00e9"));
        assertThat(folderOf("Anna/paper")).isEqualTo("anna+paper");
    }

    private String folderOf(String artifact) {
        return fileOf(ArtifactId.parse(artifact), "").getParent().getFileName().toString();
    }

    @Test
    void a_small_disk_has_a_history_too() throws Exception {
        Path home = Files.createDirectory(folder.resolve("disk"));
        try (SmallDisk _ = SmallDisk.mount(home, 4 << 10)) {
            open(home, HistorySize.DEFAULT);
            push(Map.of("a", "first"));
            push(Map.of("a", "second"));
            assertThat(has("first")).isTrue();
        }
    }
}
