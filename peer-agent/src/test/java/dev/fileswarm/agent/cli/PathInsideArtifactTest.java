package dev.fileswarm.agent.cli;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.ServedTree;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** Ben reads paths inside a folder that Anna has pushed. Each test has an artifact of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class PathInsideArtifactTest {
    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private int count;
    private String docs;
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
    void share(@TempDir Path own) throws IOException {
        docs = "anna/docs" + ++count;
        into = own.resolve("into");
        source = new TestTree()
                .file("blot", "of the root")
                .folder("empty")
                .folder("lab")
                .folder("lab/protocols")
                .file("lab/protocols/*[a].csv", "a,b")
                .file("lab/protocols/blot", docs)
                .file("lab/protocols/scan", TestTree.randomBytes(count, 2 << 20))
                .link("lab/protocols/usual", "blot")
                .file("lab/protocols-old", "old")
                .folder("links")
                .link("links/up", "../blot")
                .file("nothing", "")
                .writeFolder(own.resolve("source"));
        push();
    }

    private void push() {
        succeed(anna, "push", source.toString(), docs);
    }

    private Ran get(String path, String... options) {
        return ben.run(Stream.concat(
                        Stream.of("get", docs + path, "--into", into.toString(), "--give-up-after", "20"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private Ran got(String path, String... options) {
        Ran ran = get(path, options);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    @Test
    void a_folder_is_saved_under_its_own_name_and_later_updated() throws IOException {
        Path protocols = source.resolve("lab/protocols");
        got("/lab/protocols", "--include", "/blot");
        assertThat(into.resolve("protocols").toFile().list()).containsExactly("blot");
        got("/lab/protocols/", "--exclude", "/blot");
        got(":v1/lab/protocols");
        Files.delete(protocols.resolve("*[a].csv"));
        Files.writeString(protocols.resolve("blot"), "second");
        push();

        got("/lab/protocols");

        assertThat(into.toFile().list()).containsExactly("protocols");
        assertThat(describe(into.resolve("protocols"))).isEqualTo(describe(protocols));
        assertThat(got("/lab/protocols").err()).contains("already up to date").doesNotContain("kept");
        succeed(ben, "verify", into.resolve("protocols").toString(), docs + "/lab/protocols");
        assertThat(ben.run("verify", into.resolve("protocols").toString(), docs + ":v1/lab/protocols")
                        .out())
                .contains("blot: content differs");
    }

    @Test
    void a_file_is_saved_and_updated_unless_it_was_edited() throws IOException {
        for (String text : List.of("second", "third")) {
            Files.writeString(source.resolve("lab/protocols/blot"), text);
            push();
            got("/lab/protocols/blot");
            assertThat(into.resolve("blot")).hasContent(text);
        }
        assertThat(get("/blot").err()).contains("exists and differs");
        Files.writeString(into.resolve("blot"), "mine");

        assertThat(get(":v2/lab/protocols/blot").err()).contains("you have changed");
        assertThat(into.resolve("blot")).hasContent("mine");
    }

    @Test
    void large_and_empty_files_and_an_empty_folder_arrive() throws IOException {
        for (String path : List.of("/lab/protocols/scan", "/nothing", "/empty")) got(path);

        assertThat(into.resolve("scan")).hasSameBinaryContentAs(source.resolve("lab/protocols/scan"));
        assertThat(StoredTrees.served(ben.home().resolve("store")))
                .filteredOn(copy -> copy.artifact().equals(ArtifactId.parse(docs)))
                .hasSize(3)
                .noneMatch(ServedTree::isComplete);
        assertThat(into.resolve("nothing")).isEmptyFile();
        assertThat(into.resolve("empty")).isEmptyDirectory();
        succeed(ben, "verify", into.resolve("scan").toString(), docs + "/lab/protocols/scan");
    }

    @Test
    void a_pushed_file_is_fetched_by_the_path_that_a_search_shows() {
        succeed(anna, "push", source.resolve("blot").toString(), docs + "-file");

        got("-file/blot");

        assertThat(into.resolve("blot")).hasContent("of the root");
    }

    @Test
    void a_path_is_literal_and_can_be_printed_and_listed() {
        assertThat(got("/lab/protocols/*[a].csv", "-o", "-").out()).isEqualTo("a,b");
        assertThat(got("/lab/protocols", "-o", "-").out())
                .contains("protocols/blot")
                .doesNotContain("of the root", "lab/protocols");
        assertThat(ben.run("ls", docs + "/lab/protocols").out())
                .contains("scan")
                .doesNotContain("protocols")
                .hasLineCount(4);
    }

    @Test
    void a_missing_path_and_a_link_out_of_the_folder_are_refused() {
        assertThat(get("/lab/no/such").err())
                .contains("has no file or folder \"lab/no/such\"", "ls " + docs + ":v1/lab");
        assertThat(get("/links/up").err()).contains("only a link to \"../blot\"");
        assertThat(get("/links").err()).contains("--outside-links");
        assertThat(into).isEmptyDirectory();
    }

    @Test
    void a_path_never_stands_for_the_whole_artifact() {
        succeed(anna, "writers", docs, "add", "ben");
        got("/lab/protocols");

        assertThat(anna.run("rm", docs + "/blot", "--yes").err()).contains("takes a whole artifact");
        assertThat(ben.run("push", into.resolve("protocols").toString(), docs, "--if-current")
                        .err())
                .contains("only a part", "\"lab/protocols/scan\"");
        assertThat(ben.run("versions", docs).out()).contains("v1").doesNotContain("v2");
    }
}
