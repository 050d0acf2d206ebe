package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;

/**
 * Tries every way to a private artifact as each kind of outsider, and shows that a reader succeeds. The agent's PrivateFramesTest
 * does the same for single frames and invalid grants.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1) // among the longest classes, so it starts first
@Tag("slow")
@Tag("members")
class PrivateArtifactsTest {
    private static final String SECRET = "skunkworks";
    private static final String MISSING = "neverpushed";
    private static final String REFERENCE = "anna/" + SECRET;
    private static final String WEIGHTS = "/artifacts/anna/%s/latest/weights";
    private static final int NO_SOURCE = 5;

    /** The machines that run an agent and may not read. */
    private static final List<String> OUTSIDERS = List.of("nonreader", "removed", "otherreader");

    private PrivateCluster cluster;
    private RestPeer stranger;

    /** A reader and writer that signs in without a version, as a REST client does. */
    private RestPeer client;

    private Path followed;
    private JsonNode version;

    @BeforeAll
    void publish(@TempDir Path folder) throws Exception {
        cluster = new PrivateCluster(folder);
        stranger = new RestPeer(cluster.network.trackerUrl(), "stranger", "");
        client = RestPeer.registerWithKey(cluster.network.trackerUrl(), "client", Map.of());
        for (String machine : machines()) cluster.start(machine, "--private", REFERENCE, "--open");
        cluster.operator.send("PUT", "/members/reader/groups/gpu", null);
        Fileswarm anna = cluster.anna;
        anna.run("push", cluster.source("other", "other"), "unrelated", "--readers", "otherreader")
                .expect(0);
        anna.run("push", cluster.source("public", "public"), "wide-open").expect(0);
        cluster.get("otherreader", true, "anna/unrelated").expect(0);

        followed = cluster.subscribe("reader", REFERENCE);
        cluster.subscribe("removed", "anna/*");
        cluster.subscribe("nonreader", "anna/*");
        cluster.subscribe("otherreader", "anna/*");
        anna.run("push", cluster.source(SECRET, "v1"), SECRET, "--readers", "@gpu,removed,client", "--wait")
                .expect(0);
        anna.run("writers", SECRET, "add", "client").expect(0);
        anna.run("readers", SECRET, "remove", "removed").expect(0);
        anna.run("push", cluster.source(SECRET, "v2"), SECRET, "--wait").expect(0);
        await().until(() -> answer(cluster.operator, "GET", "/paths", null).contains(SECRET));
        version = cluster.operator.send("GET", "/artifacts/" + REFERENCE + "/versions/2", null);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> every_rest_operation() {
        JsonNode contract = PrivateCluster.JSON.readTree(
                RestPeer.fetch(HttpRequest.newBuilder(URI.create(cluster.network.trackerUrl() + "/openapi")))
                        .body());
        assertThat(contract.path("paths").size()).isGreaterThan(30);
        return contract.path("paths")
                .propertyStream()
                .flatMap(path -> path.getValue().propertyStream().map(method -> {
                    String id = method.getValue().path("operationId").asString();
                    JsonNode body = method.getValue()
                            .at("/requestBody/content/application~1json/examples")
                            .findValue("value");
                    return dynamicTest(
                            id,
                            () -> check(
                                    RouteExposure.of(id),
                                    method.getKey().toUpperCase(Locale.ROOT),
                                    path.getKey().substring("/api/v1".length()),
                                    body));
                }));
    }

    private void check(RouteExposure exposure, String method, String template, JsonNode body) {
        BiFunction<RestPeer, String, String> ask =
                (caller, artifact) -> answer(caller, method, fill(template, artifact), body);
        switch (exposure) {
            case READS_ONE, CHANGES_ONE, REPORTS_ON_ONE -> {
                for (RestPeer outsider : restOutsiders()) {
                    assertThat(ask.apply(outsider, SECRET))
                            .as(outsider.name())
                            .isEqualTo(ask.apply(outsider, MISSING).replace(MISSING, SECRET));
                }
                String toReader = ask.apply(cluster.rest("reader"), SECRET);
                if (exposure == RouteExposure.CHANGES_ONE) {
                    assertThat(toReader).startsWith("403");
                } else if (exposure == RouteExposure.REPORTS_ON_ONE) {
                    assertThat(toReader).startsWith("204");
                } else {
                    assertThat(toReader).startsWith("200").isNotEqualTo(ask.apply(cluster.rest("reader"), MISSING));
                    assertThat(ask.apply(client, SECRET)).startsWith("200");
                }
            }
            case LISTS -> checkList(template);
            case OPERATOR_ONLY -> {
                restOutsiders()
                        .forEach(outsider ->
                                assertThat(ask.apply(outsider, SECRET)).matches("40[13] .*"));
                assertThat(ask.apply(cluster.operator, SECRET)).contains(SECRET);
            }
            case UNRELATED -> {
                assertThat(template).doesNotContain("{owner}");
                if (method.equals("GET"))
                    restOutsiders()
                            .forEach(outsider ->
                                    assertThat(ask.apply(outsider, SECRET)).doesNotContain(SECRET));
            }
            case OWN_CASE, KEY_CHANGE, WRITERS_ONLY -> assertThat(template).doesNotContain("{owner}");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/artifacts?q=skunk",
                "/artifacts?name=skunkworks",
                "/artifacts?owner=anna&limit=1",
                "/rollouts?owner=anna&limit=1",
                "/rollouts?name=skunkworks",
                "/subscriptions?peer=reader",
                "/subscriptions?name=skunkworks"
            })
    void searches_and_their_cursors(String query) {
        checkList(query);
    }

    private void checkList(String query) {
        assertThat(answer(cluster.rest("reader"), "GET", query, null)).contains(SECRET);
        for (RestPeer outsider : restOutsiders()) {
            String body = outsider.request("GET", query, null).body();
            byte[] cursor = Base64.getUrlDecoder()
                    .decode(PrivateCluster.JSON.readTree(body).path("next").asString(""));
            assertThat(body + new String(cursor, StandardCharsets.UTF_8))
                    .as(outsider.name())
                    .doesNotContain(SECRET);
        }
    }

    @Test
    void events() throws Exception {
        // Its own session has no agent that uses the stream.
        RestPeer watcher = RestPeer.registerWithKey(cluster.network.trackerUrl(), "watcher", Map.of());
        watcher.subscribeToAllOf("anna");
        assertThat(eventsOfARetry(watcher)).doesNotContain(SECRET);

        cluster.anna.run("readers", "unrelated", "add", "watcher").expect(0);
        assertThat(eventsOfARetry(watcher)).doesNotContain(SECRET);

        cluster.anna.run("readers", SECRET, "add", "watcher").expect(0);
        assertThat(eventsOfARetry(watcher)).contains(SECRET);

        cluster.anna.run("readers", SECRET, "remove", "watcher").expect(0);
        assertThat(eventsOfARetry(watcher)).doesNotContain(SECRET);
    }

    /** The assignment of a public artifact marks the end, since the feed keeps the order. */
    private String eventsOfARetry(RestPeer listener) throws Exception {
        try (Stream<String> lines = listener.lines("/events?topics=rollouts&watch=" + REFERENCE)) {
            cluster.operator.send("POST", "/rollouts/" + REFERENCE + "/latest/retry", null);
            cluster.operator.send("POST", "/rollouts/anna/wide-open/latest/retry", null);
            return Assertions.assertTimeoutPreemptively(
                    Fileswarm.TIMEOUT,
                    () -> lines.takeWhile(line -> !line.contains("wide-open")).collect(Collectors.joining("\n")));
        }
    }

    @Test
    void subscriptions_and_reports() throws IOException {
        JsonNode rollout = cluster.operator.send("GET", "/rollouts/" + REFERENCE + "/latest", null);
        for (String outsider : OUTSIDERS) {
            cluster.rest(outsider)
                    .send(
                            "POST",
                            "/subscriber-reports",
                            Map.of(
                                    "items",
                                    List.of(Map.of(
                                            "owner",
                                            "anna",
                                            "name",
                                            SECRET,
                                            "tag",
                                            "latest",
                                            "counter",
                                            rollout.path("counter"),
                                            "attempt",
                                            rollout.path("attempt"),
                                            "state",
                                            "failed",
                                            "highestVersion",
                                            99))));
            PrivateCluster.awaitText(
                    cluster.network.folder("srv").resolve(outsider + "-anna--/wide-open/current/weights"), "public");
        }

        JsonNode subscribers = cluster.operator.send("GET", "/rollouts/" + REFERENCE + "/latest/subscribers", null);
        assertThat(subscribers.findValuesAsString("peer")).containsExactly("reader");
        assertThat(cluster.operator
                        .send("GET", "/artifacts/" + REFERENCE + "/sequence", null)
                        .path("lastNumber")
                        .asInt())
                .isEqualTo(2);
        PrivateCluster.awaitText(followed, "v2");
        assertThat(cluster.network.folder("srv").resolve("nonreader-anna--/" + SECRET))
                .doesNotExist();
        cluster.awaitRevocation("removed");
        assertThat(cluster.get("removed", false, REFERENCE).err()).contains("no longer one of its readers");
        PrivateCluster.awaitText(
                cluster.network.folder("srv").resolve("removed-anna--/" + SECRET + "/current/weights"), "v1");
    }

    @Test
    void downloads_by_name_and_by_the_true_ids() throws IOException {
        cluster.get("reader", true, REFERENCE, "--from", "anna", "--transport", "udp")
                .expect(0);
        for (String outsider : OUTSIDERS) {
            assertThat(cluster.get(outsider, false, REFERENCE, "--json").err()).contains("not-found");
            cluster.get(outsider, false, version.path("body").asString()).expect(NO_SOURCE);
        }
        cluster.get("nonreader", false, version.path("tree").asString().substring("tree-".length()))
                .expect(NO_SOURCE);
    }

    /** The owner's gateway holds every byte, but its settings do not name the artifact. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                WEIGHTS,
                "/artifacts/anna/%s/",
                "/artifacts/anna/%s/v2/",
                "/artifacts/anna/%s/v2/?format=tar",
                "/anna/%s/resolve/main/weights",
                "/api/models/anna/%s",
                "/api/models/anna/%s/tree/main",
                "/api/models/anna/%s/refs"
            })
    void gateway_routes(String route) {
        assertThat(cluster.gateway("reader", route.formatted(SECRET)).statusCode())
                .isEqualTo(200);
        for (String machine :
                Stream.concat(OUTSIDERS.stream(), Stream.of("anna")).toList()) {
            HttpResponse<String> hidden = cluster.gateway(machine, route.formatted(SECRET));
            assertThat(hidden.statusCode()).as(machine).isEqualTo(404);
            assertThat(hidden.body())
                    .isEqualTo(cluster.gateway(machine, route.formatted(MISSING))
                            .body()
                            .replace(MISSING, SECRET));
        }
    }

    @Test
    void gateway_listings_hints_and_links() {
        assertThat(cluster.gateway("reader", "/artifacts/anna/").body()).contains(SECRET);
        assertThat(cluster.gateway("anna", "/artifacts/anna/").body())
                .contains("wide-open")
                .doesNotContain(SECRET);
        assertThat(cluster.gateway("anna", WEIGHTS.formatted("skunkwork")).body())
                .doesNotContain(SECRET);
        assertThat(cluster.gateway("anna", "/artifacts/" + REFERENCE + "/v9/").body())
                .contains("no artifact");

        String link = URI.create(cluster.network
                        .home("reader")
                        .run("link", REFERENCE)
                        .expect(0)
                        .out()
                        .strip())
                .getRawPath();
        assertThat(cluster.gateway("reader", link + "weights").body()).isEqualTo(PrivateCluster.text("v2"));
        String own = URI.create(
                        cluster.anna.run("link", REFERENCE).expect(0).out().strip())
                .getRawPath();
        assertThat(cluster.gateway("anna", own + "weights").body()).isEqualTo(PrivateCluster.text("v2"));
        assertThat(cluster.gateway("anna", WEIGHTS.formatted(SECRET)).statusCode())
                .isEqualTo(404);
        OUTSIDERS.forEach(outsider -> assertThat(cluster.network
                        .home(outsider)
                        .run("link", REFERENCE, "--json")
                        .err())
                .contains("not-found"));
    }

    @Test
    void other_accounts_of_a_readers_machine_need_the_gateways_token() throws IOException {
        cluster.start("shared", "--private", REFERENCE);
        cluster.operator.send("PUT", "/members/shared/groups/gpu", null);

        assertThat(cluster.gateway("shared", WEIGHTS.formatted(SECRET)).statusCode())
                .isEqualTo(401);
        cluster.stop("shared");
    }

    @Test
    void an_offer_of_the_private_id_gets_nothing_from_a_copy_or_a_cache() throws IOException {
        cluster.start("cache", "--private", REFERENCE, "--open");
        cluster.operator.send("PUT", "/members/cache/groups/gpu", null);
        assertThat(cluster.gateway("cache", WEIGHTS.formatted(SECRET)).body()).isEqualTo(PrivateCluster.text("v2"));
        cluster.stop("cache");
        cluster.start("cache", "--private", REFERENCE, "--open");
        cluster.get("reader", true, REFERENCE, "--from", "cache").expect(0);
        cluster.rest("nonreader")
                .send(
                        "POST",
                        "/offers",
                        Map.of("offers", List.of(Map.of("name", "bait", "content", version.path("body")))));

        CompletableFuture<Integer> fromCache = CompletableFuture.supplyAsync(
                () -> cluster.gateway("cache", "/files/bait").statusCode(), Thread::startVirtualThread);
        cluster.get("reader", false, "bait").expect(NO_SOURCE);
        assertThat(cluster.get("reader", false, "bait", "--reuse", followed.toString())
                        .err())
                .contains("has files of the private");
        cluster.get("nonreader", false, version.path("body").asString()).expect(NO_SOURCE);
        assertThat(fromCache.join()).isEqualTo(503);
    }

    /** The attacker is given the file only to make an index that names it, and then loses it. */
    @Test
    void another_artifact_that_names_the_private_file() throws IOException {
        Files.writeString(cluster.network.folder("attacker").resolve("config.toml"), "push-cache-size = \"0\"\n");
        Fileswarm attacker = cluster.start("attacker");
        String source = cluster.source("bait", "v2");
        attacker.run("push", source, "same-tree", "--readers", "reader").expect(0);
        Files.writeString(Path.of(source, "zero-length"), "");
        attacker.run("push", source, "same-file", "--allow", "private").expect(0);
        Files.delete(Path.of(source, "weights"));

        for (String bait : List.of("attacker/same-tree", "attacker/same-file")) {
            assertThat(cluster.network.home("reader").run("ls", bait).expect(0).out())
                    .contains("weights");
            cluster.get("reader", false, bait).expect(NO_SOURCE);
        }
        cluster.stop("attacker");
    }

    @Test
    void both_pages(@TempDir Path profile) throws IOException {
        Browser.require();
        try (Browser browser = Browser.start(profile)) {
            browser.open(cluster.network.trackerUrl() + "/#/artifacts");
            assertThat(browser.await("main", "wide-open").getText()).doesNotContain(SECRET);
            browser.click("a", "Sign in");
            browser.await("input[name=token]").sendKeys(cluster.rest("reader").token(), Keys.ENTER);
            browser.await("main", SECRET);
            for (String machine : machines()) {
                browser.open(cluster.network
                        .home(machine)
                        .run("page", "--no-browser")
                        .expect(0)
                        .out()
                        .strip());
                browser.click("nav a", "Browse");
                browser.await("h1", "Browse");
                assertThat(browser.await("main", "wide-open").getText().contains(SECRET))
                        .as(machine)
                        .isEqualTo(machine.equals("reader"));
            }
        }
    }

    private static List<String> machines() {
        return Stream.concat(Stream.of("reader"), OUTSIDERS.stream()).toList();
    }

    private List<RestPeer> restOutsiders() {
        return Stream.concat(Stream.of(stranger), OUTSIDERS.stream().map(cluster::rest))
                .toList();
    }

    private String fill(String template, String artifact) {
        return template.replace("{owner}/{name}", "anna/" + artifact)
                .replace("{tag}", "latest")
                .replace("{number}", "2")
                .replace("{content}", version.path("body").asString())
                .replaceAll("\\{\\w+}", "reader");
    }

    private static String answer(RestPeer caller, String method, String path, Object body) {
        HttpResponse<String> response = caller.request(method, path, body);
        return response.statusCode() + " " + response.body();
    }
}
