package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.history.store.FolderMigration;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.Pin;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates the folder in which release 0.8.0 has mixed the histories of {@code Paper} and {@code paper}. */
class ReleasedNamesakesTest {
    private static final ArtifactId UPPER = ArtifactId.parse("edda/Paper");
    private static final ArtifactId LOWER = ArtifactId.parse("edda/paper");
    private static final String RECORDED = "edda/home/store/history/edda+paper/";

    @TempDir
    Path home;

    private Instant now = Instant.parse(
            Release.EIGHTH.read("recording.json").required("recordedAt").asString());
    private List<Pin> pins = List.of();
    private Path mixed;
    private HistoryStore store;

    @BeforeEach
    void restore() throws IOException {
        mixed = home.resolve("history/edda+paper");
        restoreTo(mixed);
    }

    private static void restoreTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (String name :
                Release.EIGHTH.read("recording.json").required("modifiedNanos").propertyNames()) {
            if (name.startsWith(RECORDED))
                Files.write(folder.resolve(name.substring(RECORDED.length())), Release.EIGHTH.peerFile(name));
        }
    }

    private void open() throws IOException {
        FolderMigration.run(home);
        store = new HistoryStore(home, HistorySize.DEFAULT, DiskRoom.withoutReserve(), () -> now, () -> pins);
    }

    /** Returns each version with the paths in its rebuilt index, and then each kept file with its text. */
    private List<String> describe(ArtifactId artifact) throws IOException {
        List<String> found = new ArrayList<>();
        try (Timeline timeline = store.open(artifact)) {
            for (ArtifactVersion version : timeline.records().versions().reversed()) {
                assertThat(timeline.writeIndex(version.tree(), "", home.resolve("index")))
                        .isTrue();
                try (TreeIndex index = TreeIndex.open(home.resolve("index"))) {
                    found.add(version.reference() + " "
                            + PathFilter.ALL
                                    .filesOf(index)
                                    .map(file -> file.path())
                                    .toList());
                }
            }
            for (KeptFile file : timeline.records().files())
                found.add(file.path() + ": "
                        + Files.readString(timeline.fileOf(file.file().content()))
                                .strip());
        }
        return found;
    }

    private static List<String> expected(ArtifactId artifact, String... furtherFiles) {
        String paths = " [draft, only-in-" + (artifact.equals(UPPER) ? "upper]" : "lower]");
        return Stream.concat(
                        Stream.of(
                                artifact + ":v1" + paths, artifact + ":v2" + paths, "draft: " + artifact.name() + " 1"),
                        Stream.of(furtherFiles))
                .toList();
    }

    private void assertSeparate() throws IOException {
        assertThat(describe(UPPER)).isEqualTo(expected(UPPER));
        assertThat(describe(LOWER)).isEqualTo(expected(LOWER));
        assertThat(home.resolve("history").toFile().list()).hasSize(2);
    }

    private List<String> readRecords() throws IOException {
        return Files.readAllLines(mixed.resolve("log")).stream()
                .filter(line -> !line.isEmpty())
                .map(line -> line.split(" ", 2)[1])
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String lineOf(String json) {
        CRC32C crc = new CRC32C();
        crc.update(json.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue()) + " " + json + "\n";
    }

    /** Stores an edit of Paper that no version has, and returns its record. The store does not verify the id. */
    private String discard(String path, String digit) throws IOException {
        String content = digit.repeat(64) + "-4";
        Files.writeString(mixed.resolve(content), "edit");
        return """
                {"artifact":"edda/Paper","file":{"path":"%s","entry":"f%s","reason":"DISCARDED","version":1,\
                "isPrivate":false,"timeMillis":1,"clockMillis":1}}""".formatted(path, content);
    }

    @Test
    void each_artifact_gets_its_own_versions_and_files() throws IOException {
        open();

        assertSeparate();
        assertThat(Files.readString(mixed.resolve("log"))).doesNotContain("Paper", "upper");
        assertThat(mixed.toFile().list()).as("a log, an index and a file").hasSize(3);
    }

    @Test
    void files_whose_labels_a_thinning_has_changed_reach_their_artifact() throws IOException {
        List<String> records = readRecords();
        records.add(discard("early", "1"));
        String thinned = records.stream()
                .map(json -> json.replace("\"artifact\":\"edda/Paper\"", "\"artifact\":\"edda/paper\""))
                .sorted(Comparator.comparing(json -> json.contains("\"file\":")))
                .map(ReleasedNamesakesTest::lineOf)
                .collect(Collectors.joining());
        Files.writeString(mixed.resolve("log"), thinned + "\n" + lineOf(discard("late", "2")));

        open();

        assertThat(describe(UPPER)).isEqualTo(expected(UPPER, "early: edit", "late: edit"));
        assertThat(describe(LOWER)).isEqualTo(expected(LOWER, "early: edit"));
    }

    @Test
    void a_folder_with_one_artifact_is_only_renamed() throws IOException {
        open();
        Path own = folderOf(UPPER);
        String log = Files.readString(own.resolve("log"));
        store.erase(LOWER);
        Files.move(own, mixed);

        open();

        assertThat(describe(UPPER)).isEqualTo(expected(UPPER));
        assertThat(own.resolve("log")).hasContent(log);
        assertThat(mixed).doesNotExist();
    }

    private Path folderOf(ArtifactId artifact) {
        return assertDoesNotThrow(() -> store.fileOf(artifact, ContentId.parse("1".repeat(64) + "-4")))
                .getParent();
    }

    @Test
    void a_pin_holds_the_files_of_its_own_artifact() throws IOException {
        open();
        pins = List.of(new Pin(store.records(UPPER).versions().getLast(), "draft"));

        for (int week = 0; week < 6; week++) {
            now = now.plus(Duration.ofDays(7));
            store.maintain(_ -> true);
        }

        assertThat(describe(UPPER)).isEqualTo(expected(UPPER));
        assertThat(describe(LOWER)).containsExactly("edda/paper:v2 [draft, only-in-lower]");
    }

    /** The migration undoes nothing after a failure, so an obstacle leaves what a kill at that step would. */
    @Test
    void a_migration_that_stops_at_any_file_is_completed_by_the_next_start() throws IOException {
        open();
        List<Path> created = new ArrayList<>();
        for (ArtifactId artifact : List.of(UPPER, LOWER)) {
            store.records(artifact)
                    .versions()
                    .forEach(version -> created.add(
                            folderOf(artifact).resolve(version.tree().toString())));
            store.records(artifact)
                    .files()
                    .forEach(file -> created.add(folderOf(artifact).resolve(file.content())));
        }
        assertThat(created).hasSize(6);

        for (Path obstacle : created) {
            interruptAt(obstacle);
            Folders.deleteRecursively(obstacle);
            open();
            assertSeparate();
        }
    }

    private void interruptAt(Path obstacle) throws IOException {
        Folders.deleteRecursively(home.resolve("history"));
        Path waiting = home.resolve("history/migrating-1");
        restoreTo(waiting);
        Files.createDirectories(obstacle.resolve("child"));
        assertThatIOException().isThrownBy(this::open);
        assertThat(waiting.resolve("log")).exists();
    }
}
