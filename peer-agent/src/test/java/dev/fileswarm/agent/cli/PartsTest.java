package dev.fileswarm.agent.cli;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parts of a folder that is larger than the stream cache: beside other downloads, in pipes, and as sources. */
@Timeout(120)
@Tag("slow")
@Tag("downloads")
class PartsTest {
    private static final int MIB = 1 << 20;
    private static final int CACHE_BYTES = 2 * MIB;
    private static final int BLOCK_BYTES = 16 << 10;
    private static final byte[] FIRST = randomBytes(1, 5 * MIB);
    private static final byte[] SECOND = randomBytes(2, 5 * MIB);

    @TempDir
    Path folder;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private Path source;

    @BeforeEach
    void start() throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        ben = homes.registered("ben");
        Files.writeString(HomeFile.CONFIG.in(ben.home()), "stream-cache-size = \"2MiB\"\n", StandardOpenOption.APPEND);
        homes.start(ben, "ben");
        source = new TestTree()
                .file("a.json", "{}")
                .file("b.txt", "b")
                .file("m1.bin", FIRST)
                .file("m2.bin", SECOND)
                .file("z.txt", "the end")
                .writeFolder(folder.resolve("anna/d"));
        succeed(anna, "push", "d");
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_file_beyond_the_read_ahead_is_streamed() throws IOException {
        try (RandomAccessFile big = new RandomAccessFile(source.resolve("big").toFile(), "rw")) {
            big.setLength(70 * MIB);
        }
        succeed(anna, "push", "d");

        assertThat(get(ben, "anna/d/z.txt", "-o", "-").out()).isEqualTo("the end");
    }

    @Test
    void a_small_file_does_not_wait_for_a_slow_download() {
        startSlowDownload();

        get(ben, "anna/d/a.json");

        assertThat(get(ben, "anna/d/z.txt", "-o", "-").out()).isEqualTo("the end");
        assertThat(folder.resolve("ben/a.json")).hasContent("{}");
        assertThat(download().required("state").asString()).isEqualTo("running");
    }

    @Test
    void a_paused_download_is_overtaken_and_then_copies_what_the_other_has_fetched() {
        startSlowDownload();
        succeed(ben, "pause", "d");
        succeed(anna, "limit", "--up", "0");

        get(ben, "anna/d", "-o", "second");
        homes.stop(anna);
        succeed(ben, "resume", "d");

        await().until(() -> download().required("state").asString().equals("finished"));
        assertThat(folder.resolve("ben/d/m2.bin")).hasBinaryContent(SECOND);
    }

    @Test
    void a_download_that_is_paused_without_its_index_blocks_no_other() {
        homes.stop(anna);
        Pipe waiting = new Pipe(ben, Integer.MAX_VALUE, "get", "anna/d");
        await().until(() -> download().hasNonNull("waitingFor"));
        succeed(ben, "pause", "d");
        homes.start(anna, "anna");

        get(ben, "anna/d", "-o", "second");
        homes.stop(anna);
        succeed(ben, "resume", "d");

        waiting.finish();
        assertThat(folder.resolve("ben/d/m2.bin")).hasBinaryContent(SECOND);
    }

    @Test
    void a_private_artifact_is_read_beside_a_public_download_of_the_same_content() {
        succeed(anna, "push", "d", "secret", "--snapshot", "--readers", "ben", "--allow", "public");
        startSlowDownload();

        assertThat(get(ben, "anna/secret/z.txt", "-o", "-").out()).isEqualTo("the end");

        succeed(anna, "limit", "--up", "0");
        get(ben, "anna/d");
        assertThat(folder.resolve("ben/d/m2.bin")).hasBinaryContent(SECOND);
    }

    @Test
    void a_get_of_a_paused_download_names_resume() {
        startSlowDownload();
        succeed(ben, "pause", "d");

        assertThat(ben.run("get", "anna/d", "--give-up-after", "1").err()).contains("d is paused", "resume d");
    }

    @Test
    void interrupting_the_get_of_a_paused_download_names_resume() throws InterruptedException {
        startSlowDownload();
        succeed(ben, "pause", "d");
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Thread get = Thread.startVirtualThread(
                () -> Main.run(ben.surroundings(new ByteArrayOutputStream(), err), List.of("get", "anna/d")));
        await().until(() -> err.toString(StandardCharsets.UTF_8).contains("d is paused"));
        err.reset();

        get.interrupt();
        get.join();

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("interrupted", "resume d")
                .doesNotContain("same command");
    }

    @Test
    void a_terminal_gives_a_part_the_size_of_its_files() {
        succeed(ben, "get", "anna/d", "--include", "m1.bin", "--background");
        await().until(() -> download().path("state").asString("").equals("finished"));
        ben.onTerminal();

        assertThat(ben.run("downloads").out()).contains("5.0 MiB");
        assertThat(ben.run("shares").out()).contains("5.0 MiB");
    }

    @Test
    void a_full_pipe_holds_up_no_other_reader_and_keeps_only_a_window() throws IOException {
        // More than the sockets between the agent and the command can buffer.
        Path big = Files.write(source.resolve("big"), randomBytes(4, 48 * MIB));
        succeed(anna, "push", "d");
        Pipe stuck = new Pipe(ben, 4 * MIB, "get", "anna/d/big", "-o", "-");
        await().until(() -> stuck.size() >= 4 * MIB);

        assertThat(new Pipe(ben, 0, "get", "anna/d/m2.bin", "-o", "-").finish()).isEqualTo(SECOND);
        get(ben, "anna/d");

        assertThat(streamedBytesIn(ben)).isPositive().isLessThanOrEqualTo(CACHE_BYTES + MIB);
        assertThat(Arrays.mismatch(stuck.finish(), Files.readAllBytes(big))).isEqualTo(-1);
        assertThat(streamedBytesIn(ben)).isZero();
    }

    @Test
    void the_publishers_own_stream_is_read_in_place() {
        Pipe stuck = new Pipe(anna, 1, "get", "anna/d", "-o", "-");
        await().until(() -> stuck.size() > 0);

        assertThat(streamedBytesIn(anna)).isZero();
        assertThat(stuck.finish()).hasSizeGreaterThan(10 * MIB);
    }

    @Test
    void a_stream_fetches_what_is_damaged_in_a_local_copy() throws IOException {
        succeed(anna, "offer", "d/m1.bin");
        get(ben, "m1.bin");
        damage(folder.resolve("ben/m1.bin"));

        assertThat(new Pipe(ben, 0, "get", "m1.bin", "-o", "-").finish()).isEqualTo(FIRST);
    }

    @Test
    void a_large_file_is_served_with_its_edges_also_after_an_update_and_a_restart() throws IOException {
        assertThat(get(ben, "anna/d", "--include", "m1.bin").err()).contains("seeding while");
        Files.write(source.resolve("b.txt"), randomBytes(3, 3 * BLOCK_BYTES));
        succeed(anna, "push", "d");
        assertThat(get(ben, "anna/d", "--include", "m1.bin", "--include", "z.txt")
                        .err())
                .contains("seeding 1 of 2 files");
        homes.stop(anna);
        homes.stop(ben);
        homes.start(ben, "ben");

        get(homes.online("carl"), "anna/d/m1.bin");

        assertThat(folder.resolve("carl/m1.bin")).hasBinaryContent(FIRST);
    }

    @Test
    void an_unchanged_large_file_is_served_for_the_next_version_and_is_current_without_a_source() throws IOException {
        CommandLineRunner carl = homes.online("carl");
        get(ben, "anna/d/m1.bin");
        get(carl, "anna/d/m2.bin");
        Files.write(source.resolve("b.txt"), randomBytes(3, 3 * BLOCK_BYTES));
        succeed(anna, "push", "d");
        succeed(carl, "ls", "anna/d");

        assertThat(get(ben, "anna/d/m1.bin").err()).contains("already up to date", "seeding while");
        homes.stop(anna);
        homes.stop(ben);
        assertThat(get(carl, "anna/d/m2.bin").err()).contains("already up to date", "not seeding");
        homes.start(ben, "ben");
        get(carl, "anna/d/m1.bin");

        assertThat(folder.resolve("carl/m1.bin")).hasBinaryContent(FIRST);
        assertThat(folder.resolve("carl").toFile().list()).containsExactlyInAnyOrder(".fileswarm", "m1.bin", "m2.bin");
    }

    @Test
    void empty_files_alone_do_not_count_as_seeded() throws IOException {
        Files.createFile(source.resolve("empty.json"));
        succeed(anna, "push", "d");

        assertThat(get(ben, "anna/d", "--include", "*.json").err()).contains("not seeding");
    }

    @Test
    void a_stream_without_a_source_gives_up_and_names_the_versions() {
        succeed(ben, "ls", "anna/d");
        homes.stop(anna);

        assertThat(ben.run("get", "anna/d/z.txt", "-o", "-", "--give-up-after", "1")
                        .err())
                .contains("gave up", "versions anna/d");
    }

    @Test
    void files_are_reused_without_a_source_although_they_cannot_be_served() throws IOException {
        assertThat(get(ben, "anna/d/z.txt").err()).contains("not seeding");
        assertThat(get(ben, "anna/d/a.json").err()).contains("not seeding");
        get(ben, "anna/d/m1.bin");
        homes.stop(anna);
        try (Stream<Path> files = Files.walk(ben.home().resolve("store/trees"))) {
            for (Path edge :
                    files.filter(file -> file.getParent().endsWith("edges")).toList()) damage(edge);
        }

        for (String name : List.of("a.json", "m1.bin", "z.txt")) {
            get(ben, "anna/d/" + name, "-o", name + ".again");

            assertThat(folder.resolve("ben/" + name + ".again")).hasSameBinaryContentAs(source.resolve(name));
            assertThat(source.resolve(name))
                    .hasBinaryContent(new Pipe(ben, 0, "get", "anna/d/" + name, "-o", "-").finish());
        }
    }

    @Test
    void a_sparse_selection_fetches_the_blocks_that_its_dry_run_names() throws IOException {
        TestTree pairs = new TestTree();
        for (int pair = 0; pair < 60; pair++)
            pairs.file(pair + ".jpg", randomBytes(pair, 100_000)).file(pair + ".json", randomBytes(~pair, 200));
        Path set = pairs.writeFolder(folder.resolve("anna/set"));
        succeed(anna, "push", "set");

        String estimate =
                get(ben, "anna/set", "--include", "*.json", "--dry-run").out();
        String result = get(ben, "anna/set", "--include", "*.json", "--json")
                .out()
                .lines()
                .toList()
                .getLast();

        long bytes = JsonMapper.shared().readTree(result).required("bytes").asLong();
        assertThat(bytes).isLessThan(60 * 100_000 / 4);
        assertThat(estimate).contains("at most " + Sizes.of(bytes));
        Map<String, String> labels = TestTree.describe(set);
        labels.keySet().removeIf(name -> name.endsWith(".jpg"));
        assertThat(TestTree.describe(folder.resolve("ben/set"))).isEqualTo(labels);
    }

    private void startSlowDownload() {
        succeed(anna, "limit", "--up", "150K");
        succeed(ben, "get", "anna/d", "-b");
        await().until(() -> download().path("bytes").asLong(0) > 2 * BLOCK_BYTES);
    }

    private JsonNode download() {
        return ben.run("downloads", "--json")
                .out()
                .lines()
                .map(JsonMapper.shared()::readTree)
                .filter(line -> line.path("name").asString("").equals("d"))
                .findFirst()
                .orElse(JsonMapper.shared().missingNode());
    }

    private static Ran get(CommandLineRunner user, String... arguments) {
        Ran ran = user.run(Stream.concat(Stream.of("get", "--give-up-after", "30"), Stream.of(arguments))
                .toArray(String[]::new));
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    /** Keeps the file's size and modification time. */
    private static void damage(Path file) throws IOException {
        FileTime modified = Files.getLastModifiedTime(file);
        Files.write(file, new byte[(int) Files.size(file)], StandardOpenOption.WRITE);
        Files.setLastModifiedTime(file, modified);
    }

    private static long streamedBytesIn(CommandLineRunner user) {
        return sizeOf(user.home().resolve("store/streams").toFile());
    }

    private static long sizeOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(PartsTest::sizeOf).sum();
    }

    /** The standard output of a running command, which takes only so many bytes before {@link #finish}. */
    private static final class Pipe extends ByteArrayOutputStream {
        private final ByteArrayOutputStream err = new ByteArrayOutputStream();
        private final CompletableFuture<Integer> status;
        private int limit;

        Pipe(CommandLineRunner user, int limit, String... arguments) {
            this.limit = limit;
            this.status = CompletableFuture.supplyAsync(
                    () -> Main.run(user.surroundings(this, err), List.of(arguments)), Thread::startVirtualThread);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            try {
                while (size() >= limit) wait();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            super.write(bytes, offset, length);
        }

        byte[] finish() {
            synchronized (this) {
                limit = Integer.MAX_VALUE;
                notifyAll();
            }
            await().atMost(Duration.ofSeconds(100)).until(status::isDone);
            assertThat(status.join()).as(err.toString(StandardCharsets.UTF_8)).isZero();
            return toByteArray();
        }
    }
}
