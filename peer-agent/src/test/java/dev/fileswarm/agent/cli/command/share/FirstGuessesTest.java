package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.content.store.Folders;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a newcomer types first does what it says, or names the command that does. */
@Tag("slow")
@Tag("artifacts")
class FirstGuessesTest extends TwoWritersFixture {
    private static HttpResponse<String> fetch(Ran link) throws Exception {
        String url = link.out().lines().findFirst().orElseThrow().replaceFirst("//[^/]+:", "//127.0.0.1:");
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void a_file_that_is_not_shared_is_linked_after_a_question_and_stays_private() throws Exception {
        Path talk = Files.writeString(anna.home().resolveSibling("talk.pdf"), "first");

        assertThat(failed(anna.run("link", "talk.pdf"))).contains("fileswarm link talk.pdf --share");
        failed(annaTyping("n").run("link", "talk.pdf", "--start-gateway"));
        assertThat(anna.run("shares").out()).doesNotContain("talk.pdf");
        Ran first = annaTyping("y").run("link", "talk.pdf", "--start-gateway");
        Files.writeString(talk, "second draft");
        Ran second = anna.run("link", "talk.pdf");

        ok(first);
        ok(second);
        assertThat(fetch(first).body()).isEqualTo("first");
        assertThat(fetch(second).body()).isEqualTo("second draft");
        assertThat(anna.run("readers", "talk.pdf", "--json").out())
                .contains("\"private\":true")
                .doesNotContain("ben");
    }

    @Test
    void a_script_links_a_folder_that_is_not_shared_with_an_option() throws Exception {
        Path photos = Files.createDirectory(folder.resolve("photos"));
        Files.writeString(photos.resolve("Gruppenfoto.png"), "picture");

        Ran link = anna.run("link", photos.toString(), "--share", "--start-gateway");

        ok(link);
        assertThat(fetch(link).body()).contains("Gruppenfoto.png");
        assertThat(anna.run("readers", "photos", "--json").out())
                .contains("\"private\":true")
                .doesNotContain("ben");
    }

    @Test
    void a_download_is_news_once_and_the_links_row_counts_each() throws Exception {
        CommandLineRunner cleo = homes.online("cleo");
        Path file = Files.writeString(folder.resolve("poster.pdf"), "poster");
        ok(cleo.run("push", file.toString(), "poster", "--readers", "ben"));
        Ran link = cleo.run("link", file.toString(), "--start-gateway");

        fetch(link);
        fetch(link);

        await().untilAsserted(
                        () -> assertThat(cleo.run("shares", "--json").out()).contains("\"uses\":2"));
        Ran inbox = cleo.run("inbox");
        assertThat(inbox.out()).isEmpty();
        assertThat(inbox.err())
                .matches("fileswarm: [-0-9 ]*\\d\\d:\\d\\d  a guest has downloaded from cleo/poster:v1.*\n");
        assertThat(cleo.run("inbox").err()).contains("no unread messages");
    }

    @Test
    void links_are_not_said_to_open_without_a_gateway() throws Exception {
        CommandLineRunner dora = homes.online("dora");
        ok(dora.run("gateway", "--port", "0"));
        Ran link = dora.run(
                "link", "--upload", Files.createDirectory(folder.resolve("in")).toString());
        ok(link);
        assertThat(dora.run("shares").err()).contains(" opens uploads").doesNotContain("gateway");

        homes.stop(dora);
        homes.start(dora, "dora");

        assertThat(dora.run("shares").err())
                .contains(
                        "no link opens right now",
                        "fileswarm gateway",
                        URI.create(link.out().strip()).getAuthority())
                .doesNotContain(" opens uploads", "0.0.0.0");
    }

    @Test
    void commands_that_read_take_a_path_in_a_working_copy() throws IOException {
        Path paper = anna.home().resolveSibling("paper");
        Files.createDirectories(paper.resolve("old"));
        Files.writeString(paper.resolve("old/gone.md"), "gone\n");
        for (String text : new String[] {"one\n", "two\n"}) {
            Files.writeString(paper.resolve("draft.md"), text);
            ok(anna.run("push", "paper", "thesis"));
        }
        Files.delete(paper.resolve("old/gone.md"));
        Files.delete(paper.resolve("old"));
        ok(anna.run("push", "paper", "thesis"));

        assertThat(anna.run("versions", "paper/draft.md")).isEqualTo(anna.run("versions", "anna/thesis/draft.md"));
        assertThat(anna.run("versions", "paper/old/gone.md").out()).contains("v3");
        assertThat(anna.run("versions", "./paper").out()).contains("v3", "latest");
        assertThat(anna.run("diff", "--patch", "paper/draft.md").out()).contains("-one", "+two");
        assertThat(anna.run("diff", "paper").out())
                .contains("removed  old/gone.md")
                .doesNotContain("draft.md");
        assertThat(anna.run("diff", "thesis:v1/draft.md", "paper").out()).isEqualTo("changed  draft.md\n");
        assertThat(anna.run("versions", "nobody/draft.md").status()).isEqualTo(3);
        assertThat(anna.run("diff").status()).isEqualTo(2);
    }

    @Test
    void several_writers_are_added_at_once_and_each_is_told() throws IOException {
        CommandLineRunner emil = homes.online("emil");
        homes.registered("finn");

        failed(anna.run("writers", artifact, "add", "emil", "nobody"));
        assertThat(anna.run("writers", artifact).out()).doesNotContain("emil");
        ok(anna.run("writers", artifact, "add", "emil", "finn,ben"));

        assertThat(anna.run("writers", artifact).out()).contains("emil", "finn", "ben");
        AgentHomes.awaitInbox(emil, "fileswarm push PATH " + artifact);
    }

    @Test
    void an_empty_search_names_the_form_that_matches_inside_a_word() {
        assertThat(anna.run("search", "foto").err()).contains("fileswarm ls OWNER/NAME --include '*foto*'");
        assertThat(anna.run("search", "docs").err()).contains("--artifacts").doesNotContain("--include");
    }

    @Test
    void a_synced_folder_is_joined_moved_and_restored_without_looking_anything_up() throws Exception {
        Path original =
                Files.createDirectories(folder.resolve("a/minutes/data")).getParent();
        Files.writeString(original.resolve("data/1.csv"), "1");
        Files.writeString(original.resolve("todo"), "todo");
        ok(anna.run("sync", original.toString(), "--with", "ben"));
        Path first = folder.resolve("b/minutes");

        assertThat(failed(ben.run("sync", first.toString())))
                .contains("to join it: fileswarm sync " + first + " anna/minutes");
        ok(ben.run("sync", first.toString(), "anna/minutes", "--wait"));
        Path moved = Files.move(first, folder.resolve("b/moved"));
        ok(ben.run("sync", moved.toString(), "anna/minutes", "--keep-both", "--wait"));
        Folders.deleteRecursively(moved.resolve("data"));
        await().until(() -> Files.notExists(original.resolve("data")));
        ok(anna.run("get", "--history", original.resolve("data").toString()));

        await().untilAsserted(() -> assertThat(moved.resolve("data/1.csv")).hasContent("1"));
        assertThat(anna.run("get", "--history", original.resolve("todo").toString())
                        .err())
                .contains("no deleted file");
        ok(anna.run("withdraw", original.toString()));
        ok(ben.run("withdraw", moved.toString()));
    }
}
