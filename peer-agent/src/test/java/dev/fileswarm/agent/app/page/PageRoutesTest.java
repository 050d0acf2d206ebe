package dev.fileswarm.agent.app.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.content.ContentId;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a browser may ask of the agent, and what it may not. */
@Tag("slow")
@Tag("pages")
class PageRoutesTest {
    private static final String CONTENT = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad-3";

    @TempDir
    static Path folder;

    private static TreeAgents agents;
    private static Path home;

    private OpenPage page;

    @BeforeAll
    static void startAgent() throws Exception {
        agents = new TreeAgents(folder);
        home = agents.home("anna");
    }

    @AfterAll
    static void stopAgent() {
        agents.close();
    }

    @BeforeEach
    void openPage() throws Exception {
        page = new OpenPage(agents.agent("anna"), home);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @Test
    void the_page_is_there_for_all_and_runs_no_scripts_but_its_own() throws Exception {
        HttpResponse<byte[]> index = page.send(page.request("/"));

        assertThat(index.statusCode()).isEqualTo(200);
        assertThat(index.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'");
        assertThat(new String(index.body(), UTF_8)).contains("/page/page.js").doesNotContain("<script>");
        for (String script : List.of("/page/page.js", "/page/agent/api.js", "/kit/preact.js")) {
            assertThat(page.send(page.request(script)).headers().firstValue("Content-Type"))
                    .as(script)
                    .contains("text/javascript; charset=utf-8");
        }
    }

    @Test
    void nothing_but_the_page_s_files_can_be_had() throws Exception {
        for (String path : List.of(
                "/page/WebPage.class",
                "/page/..%2fpage/page.js",
                "/kit/..%2fkit/preact.js",
                "/page/gone.js",
                "/logback.xml")) {
            assertThat(status(page.request(path))).as(path).isBetween(400, 499);
        }
    }

    @Test
    void a_link_opens_a_session_once() throws Exception {
        HttpRequest.Builder opening = page.opening();
        String token = OpenPage.lastPart(page.send(opening)).asString();
        HttpRequest.Builder now = page.request("/api/page/now").header("Authorization", "Bearer " + token);

        assertThat(OpenPage.lastPart(page.send(now)).at("/status/name").asString())
                .isEqualTo("anna");
        assertThat(status(opening)).isEqualTo(401);
        assertThat(status(now)).as("after a second use of the link").isEqualTo(401);
        assertThat(status(page.request("/api/page/now"))).isEqualTo(401);
    }

    @Test
    void an_open_page_keeps_the_agent_running() throws Exception {
        try (OpenPage idle = new OpenPage(agents.agent("idle"), agents.home("idle"))) {
            AgentService agent = new LocalApiClient(idle.address).agent();
            assertThat(agent.stopUnlessNeeded()).isTrue();
            idle.send(idle.opening());
            assertThat(agent.stopUnlessNeeded()).isFalse();
        }
    }

    @Test
    void a_page_of_another_origin_cannot_use_a_link() throws Exception {
        HttpRequest.Builder opening = page.opening();

        assertThat(status(opening.copy().header("Origin", "http://evil.example")))
                .isEqualTo(403);
        assertThat(status(opening.copy().header("Origin", page.address.origin())))
                .isEqualTo(200);
    }

    @Test
    void a_session_cannot_call_the_routes_of_commands() throws Exception {
        for (String route : List.of(
                "stop", "trackers", "fetches", "streams", "downloads", "trees/remove", "page/links", "page/links/")) {
            assertThat(status(page.inSession("/api/" + route).POST(OpenPage.json(Map.of()))))
                    .as(route)
                    .isEqualTo(403);
        }
    }

    @Test
    void nothing_is_fetched_under_a_name_that_hides_or_into_no_folder() throws Exception {
        assertThat(download(".bashrc", folder).path("code").asString()).isEqualTo("name-refused");
        assertThat(download("../a.bin", folder).path("code").asString()).isEqualTo("name-refused");
        assertThat(download("a.bin", Path.of("")).path("code").asString()).isEqualTo("no-such-folder");
        assertThat(download("a.bin", folder).path("state").asString()).isEqualTo("running");
    }

    @Test
    void a_session_cannot_replace_or_share_the_files_of_the_home() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("link"), home);

        assertThat(List.of(
                        download("config.toml", home),
                        download("config.toml", link),
                        download("config.toml", Files.createDirectories(agents.home("other-identity"))),
                        download("anna", home.getParent()),
                        page.post("download-folder", home.resolve("store").toString()),
                        page.post(
                                "offers",
                                Map.of("paths", List.of(link.resolve("key").toString()))),
                        page.post("updates", Map.of("path", home.toString(), "artifact", "anna/all")),
                        page.post("pushes/preview", Map.of("path", folder.toString(), "name", "all", "message", "")),
                        page.post("pushes", Map.of("path", folder.toString(), "name", "all", "message", ""))))
                .extracting(failure -> failure.path("code").asString())
                .containsOnly("not-permitted");
    }

    @Test
    void a_session_cannot_set_or_change_a_hook() throws Exception {
        SubscriptionsService subscriptions = agents.agent("anna").subscriptions();
        Path served = folder.resolve("served");
        Subscription hooked = Subscription.of(
                "anna/app", served.toString(), StorageOptions.DEFAULT, WorkloadOptions.ofHook("./restart.sh"));
        Subscription plain = Subscription.of("anna/docs", folder.resolve("docs").toString());
        Map<String, String> withHook = Map.of("reference", "anna/docs", "folder", plain.folder(), "onUpdate", "true");
        subscriptions.subscribe(hooked);

        assertThat(status(page.inSession("/api/subscriptions").POST(OpenPage.json(withHook))))
                .isEqualTo(403);
        assertThat(page.post("subscriptions", withHook).asBoolean()).isTrue();
        assertThat(List.of(
                        page.post("subscriptions", Map.of("reference", "anna/app", "folder", served + "/.")),
                        page.post("unsubscriptions", served.toString()),
                        download("restart.sh", served)))
                .extracting(failure -> failure.path("code").asString())
                .containsOnly("not-permitted");
        assertThat(page.post("subscriptions", Map.of("reference", "anna/app", "folder", served + "2"))
                        .has("code"))
                .isTrue();
        assertThat(page.post("unsubscriptions", "anna/app").has("code")).isTrue();

        assertThat(subscriptions.list())
                .extracting(SubscriptionStatus::subscription)
                .containsExactlyInAnyOrder(hooked, plain);
        assertThat(page.get("subscriptions").toString()).contains("anna/app").doesNotContain("restart.sh");
    }

    @Test
    void a_session_cannot_take_an_artifact_from_a_wildcard_with_a_hook() throws Exception {
        SubscriptionsService subscriptions = agents.agent("anna").subscriptions();
        subscriptions.subscribe(Subscription.of(
                "anna/*:stable",
                folder.resolve("all").toString(),
                StorageOptions.DEFAULT,
                WorkloadOptions.ofHook("true")));

        Map<String, String> one = Map.of(
                "reference", "anna/app:stable", "folder", folder.resolve("one").toString());
        assertThat(page.post("subscriptions", one).path("code").asString()).isEqualTo("not-permitted");

        subscriptions.unsubscribe("anna/*:stable");
    }

    @Test
    void a_request_without_its_fields_is_refused() throws Exception {
        for (String route : List.of(
                "downloads",
                "downloads/tree",
                "downloads/cancel",
                "tree",
                "copies",
                "pushes",
                "removals",
                "messages")) {
            assertThat(status(page.inSession("/api/page/" + route).POST(OpenPage.json(Map.of()))))
                    .as(route)
                    .isEqualTo(400);
        }
    }

    @Test
    void the_download_folder_is_remembered_and_limits_are_saved() throws Exception {
        Path chosen = Files.createDirectory(folder.resolve("chosen"));
        page.post("download-folder", chosen.toString());
        page.post("limits", Map.of("upBytesPerSecond", 2_000_000));

        assertThat(page.savedLimits).containsExactly(new Limits(2_000_000L, null));
        assertThat(page.get("now").at("/traffic/upLimit").asLong()).isEqualTo(2_000_000);
        try (OpenPage next = new OpenPage(agents.agent("anna"), home)) {
            assertThat(next.get("now").path("downloadFolder").asString()).isEqualTo(chosen.toString());
        }
    }

    @Test
    void the_space_of_the_home_is_told() throws Exception {
        assertThat(page.get("space").at("/kinds/other").asLong()).isPositive();
    }

    @Test
    void files_are_searched_at_the_tracker() throws Exception {
        agents.tracker.addPeer("bob", null, true);
        agents.tracker.addOffer("abc.txt", "bob", ContentId.parse(CONTENT));

        assertThat(page.post("search", "abc").at("/0/owner").asString()).isEqualTo("bob");
    }

    private JsonNode download(String name, Path into) throws Exception {
        return page.post(
                "downloads", Map.of("content", CONTENT, "name", name, "folder", into.toString(), "force", true));
    }

    private int status(HttpRequest.Builder request) throws Exception {
        return page.send(request).statusCode();
    }
}
