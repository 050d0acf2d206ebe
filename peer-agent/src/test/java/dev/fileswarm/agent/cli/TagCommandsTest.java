package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** The commands for tags and versions, between two homes. Each test has its own artifact, with snapshots v1 and v2. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class TagCommandsTest {
    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private int count;
    private String name;
    private Path folder;
    private Path source;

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
    void pushTwoVersions(@TempDir Path own) throws IOException {
        name = "model" + count++;
        folder = own;
        source = Files.createDirectory(own.resolve("source"));
        for (String version : List.of("1", "2")) {
            Files.writeString(source.resolve("weights"), name + " " + version);
            ok(anna, "push SOURCE NAME --snapshot");
        }
    }

    @Test
    void a_push_with_a_tag_moves_only_that_tag_even_if_the_folder_is_unchanged() throws IOException {
        assertThat(ok(anna, "push SOURCE NAME:stable").lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("unchanged anna/NAME:v2"),
                        line -> assertThat(line).isEqualTo("tagged anna/NAME:v2 as stable"),
                        line -> assertThat(line).isEqualTo("every machine can read it"),
                        line -> assertThat(line).endsWith("fileswarm get anna/NAME:stable"));
        Files.writeString(source.resolve("weights"), "third");

        ok(anna, "push SOURCE NAME:beta");

        assertThat(versions()).containsExactly("v3 beta", "v2 latest,stable", "v1 -");
        assertThat(download("anna/NAME:beta")).hasContent("third");
    }

    @Test
    void tag_moves_latest_back_and_untag_leaves_the_version() {
        assertThat(ok(anna, "tag NAME:v1 latest")).isEqualTo("tagged anna/NAME:v1 as latest (was v2)\n");
        assertThat(ok(anna, "tag NAME:v1 latest")).contains("already");
        assertThat(download("NAME")).hasContent(name + " 1");

        assertThat(ok(anna, "untag NAME latest")).isEqualTo("removed the tag latest from anna/NAME:v1\n");

        assertThat(versions()).containsExactly("v2 -", "v1 -");
        assertThat(ok(ben, "list --artifacts")).contains("anna/NAME:v2");
        assertFails(ben, "get NAME", "tag-not-found");
    }

    @Test
    void rm_deletes_the_snapshot_of_its_version_alone() throws IOException {
        assertThat(snapshots()).containsExactlyInAnyOrder(name + " 1", name + " 2");

        assertThat(ok(anna, "rm NAME:v1")).isEqualTo("removed anna/NAME:v1\n");

        assertThat(versions()).containsExactly("v2 latest");
        assertThat(snapshots()).containsExactly(name + " 2");
    }

    @Test
    void rm_of_an_artifact_keeps_the_pushed_files_and_the_numbers() throws IOException {
        ok(anna, "rm NAME:v2 --force");
        assertThat(ok(anna, "push SOURCE NAME")).startsWith("pushed anna/NAME:v3");

        ok(anna, "rm NAME");

        assertFails(ben, "versions anna/NAME", "artifact-not-found");
        assertThat(snapshots()).isEmpty();
        assertThat(ok(anna, "push SOURCE NAME")).startsWith("pushed anna/NAME:v4  1 file");
    }

    @Test
    void rm_asks_on_a_terminal() {
        assertFails(terminal("\n"), "rm NAME", "not-confirmed");
        assertFails(terminal(""), "rm NAME", "not-confirmed");
        assertFails(terminal(""), "rm NAME:v2", "version-tagged"); // without asking first
        ok(terminal("y\n"), "rm NAME:v1");
        assertThat(versions()).containsExactly("v2 latest");

        ok(terminal(""), "rm NAME --yes");

        assertFails(ben, "versions NAME", "artifact-not-found");
    }

    @Test
    void diff_lists_what_was_added_changed_and_removed() throws IOException {
        Path before = new TestTree()
                .folder("a")
                .file("a/gone", "1")
                .file("a.txt", "same")
                .folder("empty")
                .folder("filled")
                .file("kind", "x")
                .link("link", "a.txt")
                .file("mode", "x")
                .file("text", "old")
                .file("z", "same")
                .writeFolder(folder.resolve("before"));
        Path after = new TestTree()
                .file("a.txt", "same")
                .folder("filled")
                .file("filled/new\nline", "123")
                .folder("kind")
                .link("link", "z")
                .executable("mode", "x")
                .file("text", "new")
                .file("z", "same")
                .file("zz", "")
                .writeFolder(folder.resolve("after"));
        ok(anna, "push " + before + " NAME:old");
        ok(anna, "push " + after + " NAME");

        assertThat(ok(ben, "diff NAME:old NAME").lines())
                .containsExactly(
                        "removed  a/gone",
                        "removed  empty/",
                        "added    filled/new\\nline",
                        "changed  kind/",
                        "changed  link",
                        "changed  mode",
                        "changed  text",
                        "added    zz");
        assertThat(ok(ben, "diff NAME NAME:old --include link --include zz --json")
                        .lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith("\"target\":\"a.txt\",\"previous\":{\"kind\":\"link\",\"target\":\"z\"}}"),
                        line -> assertThat(line).contains("\"change\":\"removed\",\"path\":\"zz\""),
                        line -> assertThat(line).endsWith("\"added\":0,\"changed\":1,\"removed\":1}"));
        assertThat(ok(ben, "diff NAME NAME")).isEmpty();
    }

    @Test
    void a_mistake_gets_a_code_and_changes_nothing() {
        assertFails(anna, "push SOURCE NAME:v7", "bad-reference");
        assertFails(anna, "push SOURCE NAME:", "bad-reference");
        assertFails(anna, "tag NAME v7", "bad-reference");
        assertFails(anna, "tag NAME:v9 stable", "version-not-found");
        assertFails(anna, "untag NAME", "usage");
        assertFails(anna, "untag NAME:v2", "usage");
        assertFails(anna, "untag NAME:stable latest", "usage");
        assertFails(anna, "untag NAME:stable", "tag-not-found");
        assertFails(anna, "rm NAME:latest", "usage");
        assertFails(anna, "rm NAME:v2", "version-tagged");
        assertFails(ben, "rm anna/NAME", "not-allowed");
        assertFails(ben, "rm NAME", "artifact-not-found");

        assertThat(versions()).containsExactly("v2 latest", "v1 -");
    }

    /** Runs a command that must succeed. NAME stands for the artifact, in the command and in what it prints. */
    private String ok(CommandLineRunner home, String command) {
        var ran = home.run(arguments(command));
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran.out().replace(name, "NAME");
    }

    private void assertFails(CommandLineRunner home, String command, String code) {
        var ran = home.run(arguments(command + " --json"));
        assertThat(ran.status()).as(command).isNotZero();
        assertThat(ran.out() + ran.err()).as(command).contains("\"code\":\"" + code + "\"");
    }

    private String[] arguments(String command) {
        return command.replace("NAME", name)
                .replace("SOURCE", source.toString())
                .split(" ");
    }

    private CommandLineRunner terminal(String typed) {
        return new CommandLineRunner(anna.home().getParent()).onTerminal().typing(typed);
    }

    /** The columns VERSION and TAGS. */
    private List<String> versions() {
        return ok(ben, "versions NAME")
                .lines()
                .skip(1)
                .map(line -> line.replaceFirst("(\\S+) +(\\S+).*", "$1 $2"))
                .toList();
    }

    private Path download(String reference) {
        ok(ben, "get " + reference + " --into " + folder);
        return folder.resolve(name).resolve("weights");
    }

    /** The contents of this artifact's snapshots in the publisher's home. */
    private List<String> snapshots() throws IOException {
        List<String> contents = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(anna.home().resolve("store/trees"))) {
            for (Path path : paths.filter(found -> found.endsWith("weights")).toList())
                contents.add(Files.readString(path));
        }
        return contents.stream()
                .filter(content -> content.startsWith(name + " "))
                .toList();
    }
}
