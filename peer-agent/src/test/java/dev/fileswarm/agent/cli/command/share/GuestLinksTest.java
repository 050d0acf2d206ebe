package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A link works until it expires or is revoked, and opens only what it names. */
@Tag("slow")
@Tag("gateway")
class GuestLinksTest extends TwoWritersFixture {
    private static HttpResponse<String> fetch(String url, String... headers) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(url.replaceFirst("//[^/]+:", "//127.0.0.1:")));
            return client.send(
                    (headers.length == 0 ? request : request.headers(headers)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    private static String link(CommandLineRunner home, String... arguments) {
        Ran ran = run(home, arguments, "link", "--start-gateway");
        assertThat(ok(ran)).doesNotContain("works only");
        return ran.out().strip();
    }

    private static void awaitStatus(String url, int status) {
        await().untilAsserted(() -> assertThat(fetch(url).statusCode()).isEqualTo(status));
    }

    @Test
    void a_private_folder_outlasts_pushes_pruning_and_a_restart_until_it_is_revoked() throws Exception {
        CommandLineRunner cleo = homes.online("cleo");
        Path lab = new TestTree()
                .file("other", "hidden")
                .folder("out")
                .file("out/a", "first")
                .file("out/large", "x".repeat((1 << 20) + 1))
                .file("out/z", "last")
                .writeFolder(folder.resolve("lab"));
        ok(cleo.run("push", lab.toString(), "--readers", "ben"));
        assertThat(failed(cleo.run("link", "cleo/lab"))).contains("--start-gateway");
        Ran ran = new CommandLineRunner(cleo.home().getParent())
                .with("FILESWARM_TRACKER", homes.tracker().url())
                .onTerminal()
                .typing("y\n")
                .run("link", lab.resolve("out").toString());
        assertThat(ok(ran)).contains("Every device", "not encrypted");
        String url = ran.out().lines().findFirst().orElseThrow();
        String following = link(cleo, "cleo/lab/out/a", "--follow");

        for (int save = 0; save < 20; save++) {
            Files.writeString(lab.resolve("out/a"), "save " + save);
            assertThat(ok(cleo.run("push", lab.toString(), "--keep", "2")).contains("still opens"))
                    .isEqualTo(save == 0);
        }
        homes.stop(cleo);
        Folders.deleteRecursively(cleo.home().resolve("store/indexes"));
        homes.start(cleo, "cleo");

        assertThat(cleo.run("versions", "lab").out()).doesNotContain("v1 ");
        assertThat(fetch(url + "a", "Range", "bytes=1-3").body()).isEqualTo("irs");
        assertThat(fetch(url + "?format=tar").body()).contains("first", "last").doesNotContain("hidden");
        assertThat(fetch(following).body()).isEqualTo("save 19");
        assertThat(fetch(url.replace("/out/", "/other")).statusCode()).isEqualTo(403);
        assertThat(fetch(
                                following.replaceFirst("/links/[^/]+", ""),
                                "Authorization",
                                "Bearer "
                                        + cleo.run("gateway", "--print-token")
                                                .out()
                                                .strip())
                        .statusCode())
                .isEqualTo(404);
        assertThat(failed(ben.run("link", "cleo/lab", "--start-gateway"))).contains("only its owner and its writers");
        assertThat(cleo.run("shares", "--json").out()).contains(url, following);

        ok(cleo.run("withdraw", url));
        assertThat(fetch(url + "a").statusCode()).isEqualTo(403);
        assertThat(fetch(following).statusCode()).isEqualTo(200);
    }

    @Test
    void an_agent_starts_the_gateway_of_links_only_while_one_is_live() throws Exception {
        CommandLineRunner dora = homes.online("dora");
        Files.writeString(dora.home().resolveSibling("menu.txt"), "soup");
        ok(dora.run("offer", "menu.txt"));
        Ran first = dora.run("link", "menu.txt", "--start-gateway");
        ok(first);
        String url = first.out().strip();
        ok(dora.run("withdraw", url));

        homes.stop(dora);
        homes.start(dora, "dora");

        assertThatThrownBy(() -> fetch(url)).isInstanceOf(ConnectException.class);
        Ran again = dora.run("link", "menu.txt");
        assertThat(ok(again)).contains("until the last link has ended");
        assertThat(fetch(again.out().strip()).body()).isEqualTo("soup");
    }

    @Test
    void a_private_offer_is_linked_as_its_file() throws Exception {
        Files.writeString(anna.home().resolveSibling("Pay slip.txt"), "figures");
        ok(anna.run("offer", "Pay slip.txt", "--readers", "ben"));

        assertThat(fetch(link(anna, "Pay slip.txt")).body()).isEqualTo("figures");
    }

    @Test
    void each_request_checks_privacy_and_the_makers_rights() throws Exception {
        String whilePublic = link(ben, artifact + "/plan", "--follow");
        awaitStatus(whilePublic, 200);
        ok(push(anna, annas, "--readers", "ben"));
        awaitStatus(whilePublic, 404);

        ok(get(ben, bens));
        String asWriter = link(ben, artifact + "/plan");
        awaitStatus(asWriter, 200);
        ok(anna.run("writers", artifact, "remove", "ben"));
        awaitStatus(asWriter, 404);
    }

    @Test
    void removing_or_withdrawing_its_subject_frees_a_links_files() throws Exception {
        String first = link(anna, artifact + "/plan");
        Files.writeString(annas.resolve("plan"), "second");
        ok(push(anna, annas));
        link(anna, artifact + "/plan");
        ok(anna.run("rm", artifact + ":v1"));
        awaitStatus(first, 404);

        assertThat(ok(anna.run("withdraw", annas.toString()))).contains("ended link:");
        assertThat(new GuestLinkStore(anna.home().resolve("store"), InstantSource.system()).pins())
                .noneMatch(pin -> pin.version().artifact().toString().equals(artifact));
    }

    @Test
    void withdrawing_a_folder_ends_every_link_into_it() throws Exception {
        String old = link(anna, artifact + "/plan");
        Files.writeString(annas.resolve("plan"), "second");
        ok(push(anna, annas));
        ok(get(ben, bens, "--seed"));
        List<String> urls = List.of(
                old,
                link(anna, artifact + "/plan"),
                link(anna, artifact + "/plan", "--follow"),
                link(anna, "--upload", annas.toString()));
        String elsewhere = link(
                anna, "--upload", Files.createDirectory(folder.resolve("inbox")).toString());
        for (String url : urls) awaitStatus(url, 200);

        Ran ran = anna.run("withdraw", annas.toString(), "--json");

        ok(ran);
        for (String url : urls) assertThat(fetch(url).statusCode()).as(url).isEqualTo(403);
        assertThat(ran.out()).containsPattern("\"revoked\":\\[(\"link:\\w+\",?){4}]");
        assertThat(fetch(elsewhere).statusCode()).isEqualTo(200);
    }

    @Test
    void withdrawing_or_forgetting_an_old_version_ends_only_its_links() throws Exception {
        String forgotten = link(anna, artifact + "/plan");
        Files.writeString(annas.resolve("plan"), "second");
        ok(push(anna, annas, "--snapshot"));
        ok(get(ben, bens, "--seed"));
        String withdrawn = link(anna, artifact + "/plan");
        String following = link(anna, artifact + "/plan", "--follow");
        Files.writeString(annas.resolve("plan"), "third");
        ok(push(anna, annas));

        assertThat(ok(anna.run("withdraw", artifact + ":v2", "--force"))).contains("ended link:");
        assertThat(fetch(withdrawn).statusCode()).isEqualTo(403);
        assertThat(fetch(forgotten).statusCode()).isEqualTo(200);

        assertThat(ok(anna.run("withdraw", artifact + ":v1", "--forget"))).contains("ended link:");
        assertThat(fetch(forgotten).statusCode()).isEqualTo(404);
        await().untilAsserted(() -> assertThat(fetch(following).body()).isEqualTo("third"));
    }

    @Test
    void withdrawing_an_offer_ends_its_link_although_another_machine_offers_the_file() throws Exception {
        for (CommandLineRunner home : List.of(anna, ben)) {
            Files.writeString(home.home().resolveSibling("minutes.txt"), "minutes");
            ok(home.run("offer", "minutes.txt"));
        }
        Ran linked = anna.run("link", "minutes.txt", "--start-gateway");
        ok(linked);
        String url = linked.out().strip();

        assertThat(failed(anna.run("withdraw", "minutes.txt", "no-such-file"))).contains("not shared");
        assertThat(fetch(url).body()).isEqualTo("minutes");

        assertThat(ok(anna.run("withdraw", "minutes.txt")))
                .containsPattern("ended link:\\w+, which opened minutes.txt");
        assertThat(fetch(url).statusCode()).isEqualTo(403);
    }

    @Test
    void a_link_to_a_removed_folder_does_not_open_its_namesake() throws Exception {
        ok(push(anna, annas, "--readers", "ben"));
        String url = link(anna, artifact, "--follow");
        awaitStatus(url + "plan", 200);

        assertThat(ok(anna.run("rm", artifact)))
                .containsPattern("ended link:\\w+, which opened " + artifact + ":latest");
        assertThat(anna.run("shares", "--json").out()).doesNotContain(url);
        ok(push(anna, new TestTree().file("plan", "salaries").writeFolder(folder.resolve("other"))));

        assertThat(fetch(url + "plan").statusCode()).isEqualTo(404);
        assertThat(fetch(link(anna, artifact + "/plan", "--follow")).body()).isEqualTo("salaries");
    }

    @Test
    void it_says_so_if_it_cannot_pin() throws IOException {
        Files.writeString(annas.resolve("plan"), "second");
        ok(push(anna, annas));

        assertThat(ok(ben.run("link", artifact, "--start-gateway")))
                .contains("works only while a machine serves " + artifact + ":v2");
    }
}
