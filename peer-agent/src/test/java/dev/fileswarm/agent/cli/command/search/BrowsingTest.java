package dev.fileswarm.agent.cli.command.search;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.shell.ShellLine;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From what {@code ls}, {@code search} and errors print to the file. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class BrowsingTest {
    private static final List<String> ODD_NAMES =
            List.of("it's  $5 *.md", "a:b\\c \"d\"", "tab\tand\nline", "end ", "-u\u0308\u202e");

    private AgentHomes homes;
    private CommandLineRunner ben;
    private CommandLineRunner person;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        CommandLineRunner anna = homes.online("anna");
        ben = homes.online("ben");
        person = new CommandLineRunner(ben.home().getParent()).onTerminal(80).with("NO_COLOR", "1");
        TestTree docs = new TestTree();
        ODD_NAMES.forEach(name -> docs.file(name, name));
        String source = docs.writeFolder(folder.resolve("docs")).toString();
        succeed(anna, "push", source, "docs");
        succeed(anna, "push", source, "ben", "--allow", "name");
        succeed(
                anna,
                "push",
                new TestTree()
                        .folder("a")
                        .folder("b")
                        .file("a/x.csv", "a")
                        .file("b/x.csv", "b")
                        .writeFolder(folder.resolve("twins"))
                        .toString());
        succeed(
                anna,
                "offer",
                Files.writeString(anna.home().resolveSibling("results.csv"), "of anna")
                        .toString());
        succeed(
                ben,
                "offer",
                Files.writeString(ben.home().resolveSibling("results.csv"), "of ben")
                        .toString());
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    private void letTrackerFind(String path) {
        homes.tracker().foundPaths = List.of(new FoundPaths.Item("anna", "docs", 1, path, 2, true));
    }

    @Test
    void ls_lists_what_all_machines_or_one_shares() {
        assertThat(ben.run("ls").out()).contains("anna/docs:v1", "7 B", "6 B");
        assertThat(ben.run("ls", "anna").out())
                .contains("anna/docs:v1", "results.csv  anna")
                .doesNotContain("results.csv  ben");
        assertThat(ben.run("ls", "ben/").out()).contains("results.csv").doesNotContain("anna");
        assertThat(ben.run("ls", "ana/").err()).contains("did you mean anna?");
        assertThat(ben.run("ls", "--include", "*.md").status()).isEqualTo(2);
    }

    @Test
    void a_bare_name_is_an_artifact_first() {
        assertThat(ben.run("ls", "ben").err()).contains("anna/ben:v1: 5 files");
        assertThat(ben.run("ls", "dosc", "--json").err()).contains("artifact-not-found", "anna/docs");
        assertThat(ben.run("ls", "", "--json").err()).contains("bad-reference");
    }

    @Test
    void a_piped_list_of_files_notes_the_folders_that_it_leaves_out() {
        var listed = ben.run("list");

        assertThat(listed.out()).contains("results.csv").doesNotContain("docs", "OFFERED");
        assertThat(listed.err()).contains("--artifacts");
    }

    @Test
    void namesakes_are_told_apart_and_fetched_by_a_short_id() {
        String error = ben.run("get", "results.csv").err();
        Matcher row = Pattern.compile(" (\\w{12})  7 \\w+  offered by anna, ([-\\d]+ [:\\d]+)")
                .matcher(error);

        assertThat(row.find()).as(error).isTrue();
        assertThat(person.run("ls").out()).contains(row.group(1) + "  " + row.group(2));
        assertThat(ben.run("get", row.group(1), "-o", "-").out()).isEqualTo("of anna");
    }

    @Test
    void get_suggests_the_path_of_a_bare_name() {
        letTrackerFind("lab/blot.md");
        assertThat(ben.run("get", "blot.md", "--json").err())
                .contains("file-not-found", "did you mean anna/docs/lab/blot.md?");
        letTrackerFind("my blot.md");
        assertThat(ben.run("get", "my blot.md").err()).contains("did you mean 'anna/docs/my blot.md'?");
    }

    @Test
    void a_path_without_its_owner_leads_to_the_whole_path() {
        letTrackerFind("lab/blot.md");

        assertThat(ben.run("get", "docs/lab/blot.md", "--json").err())
                .contains("artifact-not-found", "did you mean anna/docs/lab/blot.md?");
    }

    @Test
    void control_characters_are_replaced_in_the_saved_name(@TempDir Path into) {
        succeed(ben, "get", "anna/docs/tab\tand\nline", "--into", into.toString());

        assertThat(into.resolve("tab_and_line")).hasContent("tab\tand\nline");
    }

    @Test
    void two_paths_of_one_name_are_not_taken_for_one_download(@TempDir Path into) {
        var ran = ben.run("get", "anna/twins/a/x.csv", "anna/twins/b/x.csv", "--into", into.toString());

        assertThat(ran.status()).isOne();
        assertThat(ran.err()).contains("will not overwrite");
        assertThat(into.resolve("x.csv")).hasContent("a");
    }

    @Test
    void get_takes_each_path_as_a_search_prints_it() {
        for (String name : ODD_NAMES) {
            letTrackerFind(name);
            String row = person.run("search", "odd").out().lines().toList().getLast();

            assertThat(ben.run("get", ShellLine.of(row).word(2), "-o", "-").out())
                    .as(row)
                    .isEqualTo(name);
        }
    }
}
