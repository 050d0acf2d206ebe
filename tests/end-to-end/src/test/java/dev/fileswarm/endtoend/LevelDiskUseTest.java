package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A training run that pushes every step with {@code --keep}. */
@Tag("slow")
@Tag("artifacts")
class LevelDiskUseTest {
    private static final int PUSHES = TestSize.of(8, 200);
    /** Just large enough for patches. */
    private static final int WEIGHT_BYTES = 9 << 20;

    private static final int HEADER_BYTES = 128;
    private static final List<String> SUBSCRIBERS = List.of("fast", "slow", "late");
    /** The three newest, two rollback targets, and for each subscriber the live version and the next. */
    private static final int MAX_SNAPSHOTS = 3 + 2 + 2 * SUBSCRIBERS.size();
    /** The two that are kept, the last good one, and the next. */
    private static final int MAX_SUBSCRIBED_VERSIONS = 4;
    /** The index and the cut list of 16 versions, either of which may be partial and have a map. */
    private static final int MAX_CACHED_FILES = 16 * 3;

    /** Admits a step's weights, but not those of all steps. */
    private static final long HISTORY_MIB = 80;

    private static final int MAX_FILES = 120;

    @TempDir
    Path folder;

    private final Random random = new Random(1);
    private final byte[] weights = new byte[HEADER_BYTES + WEIGHT_BYTES];
    private Network network;
    private Path source;

    @BeforeEach
    void start() throws IOException {
        network = Network.start(folder);
        Files.writeString(network.folder("anna").resolve("config.toml"), "history-size = \"" + HISTORY_MIB + "MiB\"\n");
        network.peer("anna");
        source = network.folder("checkpoint");
        random.nextBytes(weights);
        String header = "{\"w\":{\"dtype\":\"BF16\",\"shape\":[%d],\"data_offsets\":[0,%d]}}"
                .formatted(WEIGHT_BYTES / 2, WEIGHT_BYTES);
        int length = HEADER_BYTES - Long.BYTES;
        ByteBuffer.wrap(weights)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(length)
                .put((header + " ".repeat(length - header.length())).getBytes(StandardCharsets.UTF_8));
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void disk_use_stays_level_while_one_machine_is_slow_and_another_joins() throws IOException {
        push("--keep 3");
        subscribe("fast");
        subscribe("slow");
        run("anna", "rollout status model --wait");
        run("slow", "limit --down 32KB/s");
        for (int version = 2; version <= PUSHES; version++) {
            if (version == PUSHES / 2) subscribe("late");
            JsonNode result = push("--keep 3");
            assertThat(result.at("/patch/base").asInt()).isEqualTo(version - 1);
            assertThat(namesIn("anna/store/trees"))
                    .hasSize(Math.min(version, 3) + result.at("/pruned/spared").size())
                    .hasSizeLessThanOrEqualTo(MAX_SNAPSHOTS);
            SUBSCRIBERS.forEach(this::assertBounded);
            printDiskUse("v" + version);
        }

        run("slow", "limit --down off");
        run("anna", "rollout status model --wait");
        for (int i = 0; i < 3; i++) push("--keep 3 --wait");
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(() -> {
            assertHolds("anna", 3);
            SUBSCRIBERS.forEach(machine -> assertHolds(machine, 2));
        });
        for (String machine : SUBSCRIBERS)
            assertThat(Files.mismatch(
                            folder.resolve(machine + "-srv/current/model.safetensors"),
                            source.resolve("model.safetensors")))
                    .isEqualTo(-1);
        printDiskUse("at rest");
    }

    private void assertBounded(String machine) {
        assertThat(namesIn(machine + "-srv/versions"))
                .as(machine)
                .filteredOn(name -> !name.endsWith(".map"))
                .hasSizeLessThanOrEqualTo(MAX_SUBSCRIBED_VERSIONS);
        assertThat(namesIn(machine + "/store/trees")).as(machine).hasSizeLessThanOrEqualTo(MAX_SUBSCRIBED_VERSIONS);
        assertThat(namesIn(machine + "/store/indexes")).as(machine).hasSizeLessThanOrEqualTo(MAX_CACHED_FILES);
    }

    /** Counting the files finds small leftovers too. The catalogue holds 45 s of writes, so its size depends on the pace. */
    private void assertHolds(String machine, int versions) {
        assertThat(namesIn(machine + "/store/trees")).as(machine).hasSize(versions);
        long historyBytes = bytesOf(machine + "/store/history");
        assertThat(historyBytes).as(machine).isLessThanOrEqualTo(machine.equals("anna") ? HISTORY_MIB << 20 : 0);
        assertThat(bytesOf(machine) - catalogueBytesOf(machine) - historyBytes)
                .as(machine)
                .isLessThan((versions + 1L) * WEIGHT_BYTES);
        assertThat(filesOf(machine)).as(machine).hasSizeLessThan(MAX_FILES);
    }

    private void printDiskUse(String when) {
        for (String machine : List.of("anna", "fast", "slow", "late")) {
            System.out.printf(
                    "disk use of %s: %d KiB in %d files, catalogue %d KiB (%s)%n",
                    machine, bytesOf(machine) >> 10, filesOf(machine).size(), catalogueBytesOf(machine) >> 10, when);
        }
    }

    private long catalogueBytesOf(String machine) {
        return folder.resolve(machine + "/store/catalogue.mv").toFile().length();
    }

    private long bytesOf(String machine) {
        return filesOf(machine).stream().mapToLong(File::length).sum();
    }

    private List<File> filesOf(String machine) {
        return Stream.of(machine, machine + "-srv")
                .flatMap(name -> walk(folder.resolve(name).toFile()))
                .toList();
    }

    /** Unlike {@link Files#walk}, it tolerates files that an agent deletes meanwhile. */
    private static Stream<File> walk(File parent) {
        return Stream.ofNullable(parent.listFiles())
                .flatMap(Stream::of)
                .filter(file -> !Files.isSymbolicLink(file.toPath()))
                .flatMap(file -> Stream.concat(Stream.of(file), walk(file)));
    }

    private List<String> namesIn(String path) {
        return Stream.ofNullable(folder.resolve(path).toFile().list())
                .flatMap(Stream::of)
                .toList();
    }

    private void subscribe(String machine) {
        network.peer(machine);
        run(
                machine,
                "subscribe anna/model --attachable --into",
                folder.resolve(machine + "-srv").toString());
    }

    /** Moves 2 % of the values, and pushes them. */
    private JsonNode push(String options) throws IOException {
        int values = WEIGHT_BYTES / 2;
        for (int i = 0; i < values / 50; i++) weights[HEADER_BYTES + 2 * random.nextInt(values)]++;
        Files.write(source.resolve("model.safetensors"), weights);
        return JsonLines.result(run("anna", "push --snapshot --json " + options, source.toString(), "anna/model")
                .out());
    }

    private Fileswarm.Result run(String machine, String words, String... more) {
        return network.home(machine)
                .run(Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more))
                        .toArray(String[]::new))
                .expect(0);
    }
}
