package dev.fileswarm.agent.cli.command.download;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code get} to a target that exists: a link, an empty folder or a volume. Each test has an artifact of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Tag("slow")
@Tag("downloads")
class GetTargetsTest {
    private static final int LARGE_BYTES = 1 << 20;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private int count;
    private String name;
    private Path source;
    private Path into;
    private Path target;
    private Path real;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        homes = new AgentHomes(shared);
        anna = homes.online("anna");
        ben = homes.online("ben");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @BeforeEach
    void push(@TempDir Path own) throws IOException {
        name = "app" + ++count;
        source = new TestTree()
                .folder("bin")
                .executable("bin/run", name)
                .file("large", TestTree.randomBytes(count, LARGE_BYTES))
                .writeFolder(own.resolve(name));
        into = Files.createDirectory(own.resolve("in"));
        target = into.resolve(name);
        real = own.resolve("real");
        succeed(anna, "push", source.toString(), "--snapshot");
    }

    private void pushAnotherLargeFile() throws IOException {
        Files.write(source.resolve("large"), TestTree.randomBytes(-count, LARGE_BYTES));
        succeed(anna, "push", source.toString(), "--snapshot");
    }

    /** Any question is answered with no. */
    private CommandLineRunner.Ran run(String operand, String... options) {
        return ben.typing("no\n")
                .run(Stream.concat(Stream.of("get", operand, "--into", into.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private void get(String operand, String... options) {
        var ran = run(operand, options);
        assertThat(ran.status()).as(ran.err()).isZero();
    }

    private void pauseHalfway() {
        assertThat(run(name, "--confirm-at", "50%").err()).contains("stopped " + name);
    }

    @Test
    void a_link_to_a_folder_is_followed_by_the_first_download_and_by_updates() throws IOException {
        Files.createDirectory(real);
        Files.createSymbolicLink(target, Path.of("../real"));

        get(name, "--force");
        pushAnotherLargeFile();
        get(name);

        assertThat(target).isSymbolicLink();
        assertThat(describe(real)).isEqualTo(describe(source));
    }

    @Test
    void a_dangling_link_is_refused_and_kept() throws IOException {
        Files.createSymbolicLink(target, real);

        var ran = run(name, "--force");

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("a link whose target does not exist");
        assertThat(target).isSymbolicLink();
    }

    @Test
    void a_link_to_a_file_is_followed_only_under_a_name_that_the_user_has_typed() throws IOException {
        String file = name + ".txt";
        succeed(
                anna,
                "offer",
                Files.writeString(source.resolveSibling(file), name).toString());
        Files.writeString(real, "mine");
        Path link = Files.createSymbolicLink(into.resolve(file), real);

        get(name + ".t*", "--force");
        assertThat(real).hasContent("mine");

        Files.delete(link);
        Files.createSymbolicLink(link, real);
        get(file, "--force");
        assertThat(link).isSymbolicLink();
        assertThat(real).hasContent(name);
    }

    @Test
    void an_empty_folder_is_filled_in_place() throws IOException {
        Object inode = Files.getAttribute(Files.createDirectory(target), "unix:ino");

        pauseHalfway();
        assertThat(into.toFile().list()).containsExactly(name);
        // As after a crash while the files are placed.
        Files.createDirectory(target.resolve("bin"));
        get(name);

        assertThat(describe(target)).isEqualTo(describe(source));
        assertThat(Files.getAttribute(target, "unix:ino")).isEqualTo(inode);
    }

    @Test
    void a_download_that_is_staged_beside_the_target_resumes_there() throws IOException {
        pauseHalfway();
        Files.createDirectory(target);

        get(name);

        assertThat(describe(target)).isEqualTo(describe(source));
        assertThat(into.toFile().list()).containsExactly(name);
    }

    @Test
    void a_large_volume_on_a_small_disk_is_filled_and_updated() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(into, 100);
                SmallDisk _ = SmallDisk.mount(Files.createDirectory(target), 5_000)) {
            Path lostAndFound = Files.createDirectory(target.resolve("lost+found"));

            get(name);
            pushAnotherLargeFile();
            get(name);

            Files.delete(lostAndFound);
            assertThat(describe(target)).isEqualTo(describe(source));
        }
    }

    @Test
    void a_folder_whose_parent_is_not_writable_is_filled_and_updated() throws Exception {
        Files.createDirectories(real.resolve(name));
        // Root may write anywhere, so the parent is a read-only view of the same disk.
        try (SmallDisk parent = SmallDisk.bind(real, into);
                SmallDisk _ = SmallDisk.bind(real.resolve(name), target)) {
            parent.makeViewReadOnly();

            get(name);
            pushAnotherLargeFile();
            get(name);

            assertThat(describe(target)).isEqualTo(describe(source));
        }
    }

    @Test
    void a_lack_of_inodes_is_named_before_the_download_and_when_it_hits() throws Exception {
        TestTree many = new TestTree();
        for (int i = 10; i < 50; i++) many.file("f" + i, name + i);
        many.writeFolder(source);
        succeed(anna, "push", source.toString(), "--snapshot");

        try (SmallDisk _ = SmallDisk.mount(into, 5_000, 20)) {
            assertThat(run(name).err()).contains("not enough inodes in " + into, "43 needed");

            for (int i = 1; i < 20; i++) {
                Path filler = into.resolve("filler" + i);
                // The refused download may still be giving back an inode.
                await().pollDelay(Duration.ZERO)
                        .ignoreException(FileSystemException.class)
                        .until(() -> Files.exists(Files.createFile(filler)));
            }
            assertThat(run(name).err()).contains("no inodes are left", "delete some files");
        }
    }

    @Test
    void force_asks_before_it_replaces_even_if_all_data_is_local() throws IOException {
        get(name);
        Files.writeString(target.resolve("bin/run"), "edited");
        Path zeros = Files.write(source.resolveSibling(name + ".img"), new byte[LARGE_BYTES]);
        succeed(anna, "offer", zeros.toString());
        Path mine = Files.writeString(into.resolve(zeros.getFileName()), "mine");

        assertThat(run(name, "--force", "--confirm-at", "50%", "--reuse", source.toString())
                        .err())
                .contains("Continue?");
        assertThat(run(name + ".img", "--force", "--confirm-at", "50%").err()).contains("Continue?");
        assertThat(target.resolve("bin/run")).hasContent("edited");
        assertThat(mine).hasContent("mine");

        succeed(ben.typing("yes\n"), "get", name + ".img", "-o", mine.toString(), "--force", "--confirm-at", "50%");
        assertThat(mine).hasSameBinaryContentAs(zeros);
    }

    @Test
    void force_replaces_no_file_that_a_program_is_writing() throws IOException {
        get(name);
        pushAnotherLargeFile();
        Path offered = Files.writeString(source.resolveSibling(name + ".db"), "theirs");
        succeed(anna, "offer", offered.toString());
        Path mine = Files.writeString(into.resolve(offered.getFileName()), "mine");

        try (PausedWriter _ = new PausedWriter(target.resolve("large"));
                PausedWriter _ = new PausedWriter(mine)) {
            for (String operand : List.of(name, name + ".db")) {
                var ran = run(operand, "--force");
                assertThat(ran.status()).as(operand).isNotZero();
                assertThat(ran.err()).contains("open for writing", "close");
            }
        }
        assertThat(target.resolve("large")).hasBinaryContent(TestTree.randomBytes(count, LARGE_BYTES));
        assertThat(mine).hasContent("mine");

        for (String operand : List.of(name, name + ".db"))
            assertThat(run(operand, "--force").status()).isZero();
        assertThat(target.resolve("large")).hasSameBinaryContentAs(source.resolve("large"));
        assertThat(mine).hasContent("theirs");
    }
}
