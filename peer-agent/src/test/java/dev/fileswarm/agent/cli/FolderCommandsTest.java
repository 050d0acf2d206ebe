package dev.fileswarm.agent.cli;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for folders, between two homes whose agents run. Each test has an artifact of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class FolderCommandsTest {
    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private int count;
    private String name;
    private TestTree tree;
    private Path source;
    private Path into;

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
    void makeFolder(@TempDir Path own) throws IOException {
        name = "data" + (char) ('a' + count++);
        tree = new TestTree()
                .file(".hidden", name)
                .link("newest", "train")
                .folder("test")
                .file("test/data.csv", "1," + name)
                .folder("train")
                .executable("train/data.csv", "2," + name);
        source = tree.writeFolder(own.resolve(name));
        into = Files.createDirectory(own.resolve("into"));
    }

    /** The same home, used by a person who types these lines. */
    private static CommandLineRunner person(CommandLineRunner home, String lines) {
        return new CommandLineRunner(home.home().getParent()).onTerminal().typing(lines);
    }

    @Test
    void list_marks_a_private_version_except_in_a_pipe() {
        AgentHomes.succeed(anna, "push", source.toString(), name + "-open");
        AgentHomes.succeed(anna, "push", source.toString(), name, "--readers", "ben", "--allow", "public");

        assertThat(person(anna, "").run("list").out())
                .contains(name + ":v1 (private)")
                .doesNotContain("-open:v1 (private)");
        assertThat(anna.run("list", "--artifacts").out()).contains(name + ":v1").doesNotContain("(private)");
        assertThat(anna.run("list", "--artifacts", "--json").out())
                .containsPattern(name + ":v1.*\"private\":true")
                .containsPattern("-open:v1.*\"private\":false");
    }

    @Test
    void push_prints_the_command_that_fetches_an_identical_folder() throws IOException {
        var pushed = anna.run("push", source.toString());
        var got = ben.run("get", "anna/" + name, "--into", into.toString());

        assertThat(pushed.out())
                .startsWith("pushed anna/" + name + ":v1  3 files, 1 link")
                .endsWith(" fileswarm get anna/" + name + "\n");
        assertThat(pushed.err()).doesNotContain("unavailable");
        assertThat(got.out())
                .as(got.err())
                .contains("anna/" + name + ":v1, 3 files")
                .endsWith(tree.id() + "\n");
        assertThat(describe(into.resolve(name))).isEqualTo(describe(source));
        assertThat(anna.run("id", source.toString()).out()).startsWith(tree.id() + "  ");
        assertThat(anna.run("push", source.toString()).out()).startsWith("unchanged anna/" + name + ":v1");
    }

    @Test
    void push_says_what_it_leaves_out_and_a_dry_run_publishes_nothing() throws IOException {
        new TestTree()
                .file(".env", "KEY=1")
                .folder(".git")
                .file(".x.0123abcd.part", "")
                .writeFolder(source);

        var ran = anna.run("push", source.toString(), "--dry-run", "--exclude", "test/", "--allow", ".env");

        assertThat(ran.out()).contains("train/data.csv").doesNotContain("test/").endsWith(": 3 files, 1 link, 17 B\n");
        assertThat(ran.err())
                .contains("(version control data): .git", "(matched by --exclude): test", "own files): .x.");
        assertThat(ben.run("versions", "anna/" + name).status()).isEqualTo(ExitStatus.NOT_FOUND.code());
    }

    @Test
    void push_names_the_links_that_leave_the_folder_up_to_a_limit() throws IOException {
        for (String link : List.of("a", "b", "train/c")) Files.createSymbolicLink(source.resolve(link), into);
        assertThat(anna.run("push", source.toString()).err())
                .contains("/a\"", "\"b\", \"train/c\"")
                .doesNotContain("newest", "and more");

        for (int link = 0; link < 10; link++) Files.createSymbolicLink(source.resolve("z" + link), into);

        assertThat(anna.run("push", source.toString()).err()).contains("\"z7\" and more");
    }

    @Test
    void versions_and_ls_list_and_an_older_version_can_be_named() throws IOException {
        succeed(anna, "push", source.toString(), "--snapshot", "-m", "first");
        Files.delete(source.resolve("newest"));
        succeed(anna, "push", source.toString(), "--snapshot", "-m", "second");

        assertThat(ben.run("versions", name).out().lines().skip(1))
                .satisfiesExactly(
                        newest -> assertThat(newest).startsWith("v2").endsWith("second"),
                        older -> assertThat(older).startsWith("v1").endsWith("first"));
        assertThat(ben.run("ls", name + ":v1").out().lines().map(line -> line.substring(12)))
                .containsExactly(".hidden", "newest -> train", "test/", "test/data.csv", "train/", "train/data.csv*");
        succeed(ben, "pull", name + ":v1", "--into", into.toString(), "-o", "old", "--exclude", "t*");
        assertThat(describe(into.resolve("old"))).containsOnlyKeys(".hidden", "newest");
    }

    @Test
    void get_updates_in_place_and_says_what_it_reused_and_a_dry_run_changes_nothing() throws IOException {
        Path large = Files.write(source.resolve("large"), TestTree.randomBytes(count, 1 << 20));
        Path copy = Files.copy(large, source.resolveSibling("by-other-means"));
        succeed(anna, "push", source.toString());
        var first = ben.run("get", name, "--into", into.toString(), "--reuse", copy.toString(), "--json");
        Files.writeString(source.resolve("test/data.csv"), "changed");
        Files.delete(source.resolve("newest"));
        succeed(anna, "push", source.toString());

        var dryRun = ben.run("get", name, "--into", into.toString(), "--dry-run");
        assertThat(into.resolve(name).resolve("newest")).exists();
        var update = person(ben, "").run("get", name, "--into", into.toString());

        assertThat(first.out()).contains("\"reusedBytes\":1048576,\"wireBytes\":");
        assertThat(dryRun.out()).endsWith(": would fetch at most 14 B of 1.0 MiB, write 1 file, remove 1\n");
        assertThat(update.out()).contains("(v2): 1.0 MiB reused, 14 B fetched (");
        assertThat(describe(into.resolve(name))).isEqualTo(describe(source));
        assertThat(ben.run("get", name, "--reuse", into.resolve("typo").toString())
                        .status())
                .isEqualTo(ExitStatus.NOT_FOUND.code());
    }

    @Test
    void the_result_fits_80_columns_in_a_deep_folder() {
        succeed(anna, "push", source.toString());

        var got = new CommandLineRunner(ben.home().getParent())
                .onTerminal(80)
                .run("get", name, "--into", into.resolve("a".repeat(80)).toString());

        assertThat(got.out().replaceAll("\\e\\[[0-9;]*m", "").strip())
                .startsWith(name + " (v1): 3 files")
                .hasSizeLessThanOrEqualTo(80);
    }

    @Test
    void a_version_that_no_peer_holds_any_more_points_to_versions() throws IOException {
        succeed(anna, "push", source.toString());
        Files.writeString(source.resolve(".hidden"), "changed");
        succeed(anna, "push", source.toString());

        var got = ben.run("get", name + ":v1", "--into", into.toString(), "--give-up-after", "0");

        assertThat(got.err()).contains("versions anna/" + name, "--snapshot");
    }

    @Test
    void verify_names_each_path_that_differs() throws IOException {
        succeed(anna, "push", source.toString());
        Path copy = tree.writeFolder(into.resolve("copy"));
        succeed(ben, "verify", copy.toString(), name);
        Files.writeString(copy.resolve("test/data.csv"), "edited");
        Files.delete(copy.resolve(".hidden"));

        var ran = ben.run("verify", copy.toString(), name);

        assertThat(ran.status()).isEqualTo(6);
        assertThat(ran.out().lines()).containsExactly(".hidden: missing", "test/data.csv: content differs");
    }

    @Test
    void programs_see_artifacts_in_lists_only_if_they_ask() {
        succeed(anna, "push", source.toString());

        assertThat(ben.run("list").out() + ben.run("search", name, "--json").out())
                .doesNotContain(name);
        assertThat(ben.run("search", name, "--artifacts", "--json").out())
                .startsWith("{\"type\":\"artifact\",\"reference\":\"anna/" + name);
        assertThat(person(ben, "").run("list").out()).contains("anna/" + name + ":v1");
    }

    @Test
    void an_offered_file_wins_over_an_artifact_of_its_name_and_a_note_names_the_other() throws IOException {
        succeed(anna, "push", source.toString());
        succeed(
                anna,
                "offer",
                Files.writeString(source.resolveSibling("file"), "plain").toString());
        succeed(anna, "push", source.toString(), "file");

        var ran = ben.run("get", "file", "--into", into.toString());

        assertThat(into.resolve("file")).hasContent("plain");
        assertThat(ran.err()).contains("for the artifact, use anna/file");
    }

    @Test
    void offering_a_folder_tells_a_script_what_is_lost_and_asks_a_person() {
        var script = anna.run("offer", source.toString());
        assertThat(script.out().lines()).hasSize(2).allMatch(line -> line.startsWith("offered data.csv"));
        assertThat(script.err()).contains("paths are dropped", "1 link and 1 dot-file", "push");
        succeed(anna, "withdraw", source.toString());

        assertThat(person(anna, "n\n").run("offer", source.toString()).out())
                .contains("offered", "data.csv")
                .doesNotContain("pushed");
        assertThat(person(anna, "\n").run("offer", source.toString()).out()).startsWith("pushed anna/" + name);
        assertThat(anna.run("withdraw", source.toString()).out().lines()).hasSize(3);
    }

    @Test
    void a_background_download_is_named_by_its_reference() {
        succeed(anna, "push", source.toString());
        succeed(ben, "get", "anna/" + name, "--into", into.toString(), "-o", "other", "-b");
        await().until(() -> Files.exists(into.resolve("other")));

        succeed(ben, "why", "anna/" + name);
        succeed(ben, "cancel", "anna/" + name + ":v1");

        assertThat(ben.run("downloads").out()).doesNotContain("other");
    }

    @Test
    void ls_keeps_a_private_name_whole() {
        String artifact = name + "-of-the-third-quarter";
        AgentHomes.succeed(anna, "push", source.toString(), artifact, "--readers", "ben");

        assertThat(person(anna, "").onTerminal(80).run("ls").out()).contains("anna/" + artifact + ":v1 (private)");
    }

    @Test
    void a_withdrawn_artifact_has_no_source() {
        succeed(anna, "push", source.toString());

        assertThat(anna.run("withdraw", "anna/" + name).out()).startsWith("withdrew anna/" + name + ":v1");

        assertThat(ben.run("get", name, "--into", into.toString(), "--give-up-after", "0")
                        .status())
                .isEqualTo(ExitStatus.NO_PEERS.code());
        assertThat(into).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "push SOURCE anna/x/y | bad-reference",
                "push SOURCE/none | file-not-found",
                "push SOURCE --follow-links --outside-links | usage",
                "push SOURCE --exclude [ | bad-pattern",
                "get anna/none | artifact-not-found",
                "get none | file-not-found",
                "get anna/none --chunks 1 | usage",
                "ls a/b/../c | bad-reference"
            })
    void a_mistake_gets_a_code(String line, String code) {
        var ran =
                anna.run((line + " --json").replace("SOURCE", source.toString()).split(" "));

        assertThat(ran.status()).isNotZero();
        assertThat(ran.out() + ran.err()).contains("\"code\":\"" + code + "\"");
    }
}
