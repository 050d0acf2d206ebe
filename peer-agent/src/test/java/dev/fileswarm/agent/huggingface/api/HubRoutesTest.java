package dev.fileswarm.agent.huggingface.api;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.huggingface.client.OmittedFiles;
import dev.fileswarm.agent.huggingface.client.StandInHub;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The hub's routes on two gateways: one trusts anna and ben, the other nobody. The member "acme" has an organization's name. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("hub")
@Order(1) // among the longest classes, so it starts first
class HubRoutesTest {
    private static final Map<String, String> FILES =
            Map.of("config.json", "{}", "model.bin", "weights", "onnx/model.bin", "other weights");

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @AutoClose
    private StandInHub hub;

    private Path folder;
    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private CommandLineRunner acme;
    private String trusting;
    private String plain;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        folder = shared;
        hub = new StandInHub();
        homes = new AgentHomes(shared);
        anna = homes.online("anna").with("HF_ENDPOINT", hub.url());
        ben = homes.registered("ben").with("HF_ENDPOINT", hub.url());
        acme = homes.registered("acme").with("HF_ENDPOINT", hub.url());
        trusting = startGateway(ben, "ben", "gateway-trust = [\"Anna\", \"ben\"]");
        plain = startGateway(acme, "acme", "");
    }

    private String startGateway(CommandLineRunner home, String name, String setting) throws IOException {
        Files.writeString(
                home.home().resolve("config.toml"), "\ngateway-port = 0\n" + setting + "\n", StandardOpenOption.APPEND);
        homes.start(home, name);
        push(home, "probe", Map.of("file", name));
        return gatewayOf(home, name);
    }

    private static String gatewayOf(CommandLineRunner home, String name) {
        String link = home.run("link", name + "/probe").out();
        return link.substring(0, link.indexOf("/links/"));
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    private Path write(Map<String, String> files) throws IOException {
        Path source = Files.createTempDirectory(folder, "source");
        for (var file : files.entrySet()) {
            Files.createDirectories(source.resolve(file.getKey()).getParent());
            Files.writeString(source.resolve(file.getKey()), file.getValue());
        }
        return source;
    }

    private void push(CommandLineRunner owner, String name, Map<String, String> files) throws IOException {
        succeed(owner, "push", write(files).toString(), name, "--snapshot");
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private HttpResponse<String> get(String url) {
        return send(HttpRequest.newBuilder(URI.create(url)));
    }

    private HttpResponse<String> head(String url) {
        return send(HttpRequest.newBuilder(URI.create(url)).HEAD());
    }

    private HttpResponse<String> post(String url, String form) {
        return send(HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private JsonNode json(String url) {
        HttpResponse<String> response = get(url);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonMapper().readTree(response.body());
    }

    private String sha(String url) {
        return json(url).path("sha").stringValue();
    }

    private List<String> paths(String url) {
        return json(url).findValuesAsString("path");
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse(null);
    }

    /** Returns the message of the expected miss. */
    private String miss(String code, String url) {
        HttpResponse<String> response = head(url);
        assertThat(response.statusCode()).as(url).isEqualTo(404);
        assertThat(header(response, "X-Error-Code")).as(url).isEqualTo(code);
        return header(response, "X-Error-Message");
    }

    @Test
    void a_gateway_for_released_versions_holds_a_tag_back_on_all_routes() throws IOException {
        CommandLineRunner cleo = homes.registered("cleo");
        String careful = startGateway(cleo, "cleo", "gateway-released = true\ngateway-trust = \"anna\"");
        String commit = hub.commit("org/staged", "main", FILES);
        push(anna, "staged", Map.of("w", "one"));
        homes.tracker().rollouts.play(Step.of("canary"));
        try {
            succeed(anna, "push", write(Map.of("w", "two")).toString(), "staged", "--canary", "1");
            succeed(anna, "tag", "staged:v2", "beta", "--canary", "1");
            succeed(anna, "import", "hf://org/staged", "--canary", "1");

            assertThat(get(plain + "/anna/staged/resolve/main/w").body()).isEqualTo("two");
            assertThat(get(careful + "/anna/staged/resolve/main/w").body()).isEqualTo("one");
            assertThat(get(careful + "/artifacts/anna/staged/latest/w").body()).isEqualTo("one");
            assertThat(get(careful + "/anna/staged/resolve/v2/w").body()).isEqualTo("two");
            assertThat(cleo.run("link", "anna/staged").out()).contains("/v1");
            assertThat(json(careful + "/api/models/anna/staged/refs").findValuesAsString("name"))
                    .contains("main")
                    .doesNotContain("beta");
            assertThat(get(careful + "/api/models/org/staged").body()).contains("is not released");
            assertThat(get(careful + "/api/models/org/staged/refs").statusCode())
                    .isEqualTo(503);
            assertThat(get(careful + "/org/staged/resolve/" + commit + "/model.bin")
                            .body())
                    .isEqualTo("weights");
        } finally {
            homes.tracker().rollouts.play(Step.of("released"));
        }
        await().until(() -> get(careful + "/anna/staged/resolve/main/w").body().equals("two"));
    }

    @Test
    void a_revision_of_a_pushed_artifact_is_a_version_a_tag_or_a_reported_hash() throws IOException {
        push(anna, "tagged", Map.of("w", "one"));
        push(anna, "tagged:beta", Map.of("w", "two"));
        String api = plain + "/api/models/anna/tagged";
        String files = plain + "/anna/tagged/resolve/";
        String first = sha(api);
        String second = sha(api + "/revision/beta");

        assertThat(first).matches("[0-9a-f]{40}").isEqualTo(sha(trusting + "/api/datasets/anna/tagged/revision/v1"));
        assertThat(get(files + "main/w").body()).isEqualTo("one");
        assertThat(get(files + "v2/w").body()).isEqualTo("two");
        assertThat(get(trusting + "/datasets/anna/tagged/resolve/" + second + "/w")
                        .body())
                .isEqualTo("two");
        miss("RevisionNotFound", files + "v3/w");
        miss("RevisionNotFound", files + "refs%2Fpr%2F1/w");
        miss("RevisionNotFound", files + first.substring(0, 39) + "2/w");

        succeed(anna, "tag", "tagged:v2", "main");
        await().until(() -> sha(api).equals(second));
        assertThat(json(api + "/refs").findValuesAsString("ref"))
                .containsExactlyInAnyOrder("refs/heads/main", "refs/tags/beta", "refs/tags/latest");
    }

    @Test
    void a_file_has_the_headers_that_clients_need_and_a_missing_one_its_code() throws IOException {
        push(anna, "headers", FILES);
        String sha = sha(plain + "/api/models/anna/headers");
        String url = plain + "/anna/headers/resolve/main/onnx/model.bin";
        String oid = json(plain + "/api/models/anna/headers/tree/main/onnx")
                .path(0)
                .path("oid")
                .stringValue();

        assertThat(head(url).headers().map())
                .containsEntry("x-repo-commit", List.of(sha))
                .containsEntry("etag", List.of('"' + oid + '"'))
                .containsEntry("content-length", List.of("13"));
        assertThat(send(HttpRequest.newBuilder(URI.create(url)).header("Range", "bytes=6-"))
                        .body())
                .isEqualTo("weights");
        miss("EntryNotFound", plain + "/anna/headers/resolve/main/onnx");
        miss("EntryNotFound", plain + "/api/models/anna/headers/tree/main/additional_chat_templates");
        assertThat(header(head(url + "x"), "X-Repo-Commit")).isEqualTo(sha);
    }

    @Test
    void a_listing_shows_folders_files_and_links_to_files() throws IOException {
        Path source = write(Map.of("a/b/c", "1", "a/d", "22", "a.txt", "333"));
        Files.createSymbolicLink(source.resolve("to-file"), Path.of("a/d"));
        Files.createSymbolicLink(source.resolve("to-folder"), Path.of("a"));
        succeed(anna, "push", source.toString(), "links");
        String tree = plain + "/api/models/anna/links/tree/main";

        assertThat(paths(tree + "?recursive=False")).containsExactly("a", "a.txt", "to-file");
        assertThat(paths(tree + "/a")).containsExactly("a/b", "a/d");
        assertThat(paths(tree + "/a%2Fb")).containsExactly("a/b/c");
        assertThat(paths(tree + "/a?recursive=True")).containsExactly("a/b", "a/b/c", "a/d");
        assertThat(json(plain + "/api/models/anna/links").findValuesAsString("rfilename"))
                .containsExactly("a/b/c", "a/d", "a.txt", "to-file");
        assertThat(get(plain + "/anna/links/resolve/main/to-file").body()).isEqualTo("22");
    }

    @Test
    void only_the_query_for_paths_may_be_posted() throws IOException {
        push(anna, "posted", FILES);
        String api = plain + "/api/datasets/anna/posted";

        String found = post(
                        api + "/paths-info/main",
                        "paths=onnx%2Fmodel.bin&paths=none&paths=%&paths=onnx&paths=onnx&expand=False")
                .body();

        assertThat(new JsonMapper().readTree(found).findValuesAsString("path"))
                .containsExactly("onnx/model.bin", "onnx");
        assertThat(post(api + "/paths-info/main", "x".repeat(256 * 1024 + 1)).statusCode())
                .isEqualTo(413);
        assertThat(post(api + "/commit/main", "").statusCode()).isEqualTo(405);
    }

    @Test
    void a_long_listing_comes_in_pages_of_one_version() throws IOException {
        List<String> names = IntStream.range(1_000, 2_010)
                .mapToObj(number -> "d e/" + number + " +&%")
                .toList();
        Path source = write(Map.of(names.getFirst(), ""));
        for (String name : names) Files.writeString(source.resolve(name), "text");
        succeed(anna, "push", source.toString(), "long");
        String url = plain + "/api/models/anna/long/tree/main/d%20e";

        List<String> listed = new ArrayList<>(paths(url));
        String next = header(get(url), "Link").replaceFirst("<(.*)>; rel=\"next\"", "$1");
        listed.addAll(paths(next));

        assertThat(listed).isEqualTo(names);
        assertThat(next).contains(sha(plain + "/api/models/anna/long"));
        assertThat(header(get(next), "Link")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Org/Model", "bare", "datasets/org/set", "datasets/bare"})
    void an_import_is_served_under_its_hub_name_and_commits(String repository) {
        String old = hub.commit(repository, "main", Map.of("w.bin", "old"));
        succeed(anna, "import", "hf://" + repository);
        String commit = hub.commit(repository, "main", Map.of("w.bin", "new"));
        succeed(anna, "import", "hf://" + repository);
        hub.point(repository, "v2", old);
        succeed(anna, "import", "hf://" + repository + "@v2");
        String api = trusting + "/api/" + (repository.startsWith("datasets/") ? "" : "models/") + repository;
        String files = trusting + "/" + repository + "/resolve/";

        assertThat(sha(api)).isEqualTo(commit);
        assertThat(json(api + "/refs").findValuesAsString("targetCommit")).containsExactly(commit);
        assertThat(paths(api + "/tree/" + old)).containsExactly("w.bin");
        assertThat(get(files + "main/w.bin").body()).isEqualTo("new");
        assertThat(get(files + old + "/w.bin").body()).isEqualTo("old");
        assertThat(get(files + "v2/w.bin").body())
                .as("the hub's tag, not version 2")
                .isEqualTo("old");
        assertThat(miss("RevisionNotFound", files + "v1/w.bin"))
                .endsWith("fileswarm import hf://" + repository + "@v1");
        assertThat(miss("RepoNotFound", plain + "/" + repository + "/resolve/" + commit + "/w.bin"))
                .contains("--trust", "fileswarm import hf://" + repository + "@" + commit);
    }

    @Test
    void a_repository_with_sha256_commits_is_imported_and_served() {
        String commit = hub.commit("org/modern", "main", FILES, "SHA-256");
        String api = trusting + "/api/models/org/modern";

        succeed(anna, "import", "hf://org/modern@" + commit, "--exclude", "onnx");
        assertThat(paths(api + "/tree/" + commit)).containsExactly("config.json", "model.bin", "onnx");
        succeed(anna, "import", "hf://org/modern");

        assertThat(sha(api)).hasSize(64).isEqualTo(commit);
        assertThat(get(trusting + "/org/modern/resolve/" + commit + "/config.json")
                        .body())
                .isEqualTo("{}");
        miss("RevisionNotFound", api + "/revision/" + "0".repeat(63) + "1");
    }

    @Test
    void an_import_of_a_commit_alone_supplies_the_tags_but_does_not_pass_for_main() {
        hub.info.putAll(Map.of("tags", List.of("mistral"), "xetEnabled", true));
        String commit = hub.commit("org/pinned", "main", FILES);
        succeed(anna, "import", "hf://org/pinned@" + commit);

        assertThat(json(trusting + "/api/models/org/pinned").toString())
                .contains("mistral")
                .doesNotContain(commit, "xet");
        miss("RevisionNotFound", trusting + "/api/models/org/pinned/revision/main");
    }

    @Test
    void a_partial_import_never_passes_for_the_whole_commit() {
        String commit = hub.commit("org/part", "main", FILES);
        succeed(anna, "import", "hf://org/part", "--include", "*.json");
        String api = trusting + "/api/models/org/part";
        String files = trusting + "/org/part/resolve/";
        String part = sha(api);

        assertThat(part).isNotEqualTo(commit);
        assertThat(paths(api + "/tree/" + part + "?recursive=true")).containsExactly("config.json");
        assertThat(paths(api + "/tree/" + commit + "?recursive=true"))
                .containsExactly("config.json", "model.bin", "onnx", "onnx/model.bin");
        assertThat(header(head(files + commit + "/config.json"), "X-Repo-Commit"))
                .isEqualTo(commit);
        assertThat(header(head(files + commit + "/model.bin"), "X-Repo-Commit")).isNull();
        miss("EntryNotFound", files + "main/" + OmittedFiles.PATH);

        String advice = miss("EntryNotFound", files + "main/model.bin").replaceFirst(".*: fileswarm ", "");
        succeed(anna, advice.split(" "));
        await().until(() -> !sha(api).equals(part));
        assertThat(paths(api + "/tree/main")).containsExactly("config.json", "model.bin");
        assertThat(paths(api + "/tree/" + part)).containsExactly("config.json");

        succeed(anna, "import", "hf://org/part");
        await().until(() -> sha(api).equals(commit));
    }

    @Test
    void no_untrusted_member_answers_for_a_hub_name() throws IOException {
        push(acme, "famous", Map.of("w.bin", "forged"));
        hub.commit("acme/famous", "main", Map.of("w.bin", "forged"));
        succeed(acme, "import", "hf://acme/famous");
        String file = "/acme/famous/resolve/main/w.bin";

        assertThat(miss("RepoNotFound", trusting + file)).endsWith("fileswarm import hf://acme/famous");
        assertThat(get(plain + file).body()).isEqualTo("forged");

        hub.commit("acme/famous", "main", Map.of("w.bin", "genuine"));
        succeed(anna, "import", "hf://acme/famous");
        assertThat(get(trusting + file).body()).isEqualTo("genuine");
        miss("RevisionNotFound", trusting + "/acme/famous/resolve/latest/w.bin");
    }

    @Test
    void the_first_trusted_member_with_the_revision_answers_and_a_plain_push_is_no_import() throws IOException {
        String older = hub.commit("org/shared", "main", Map.of("w", "ben's"));
        succeed(ben, "import", "hf://org/shared");
        hub.commit("org/shared", "main", Map.of("w", "anna's"));
        succeed(anna, "import", "hf://org/shared");
        push(anna, "models--org--shared:dev", Map.of("w", "pushed"));

        assertThat(get(trusting + "/ORG/Shared/resolve/main/w").body()).isEqualTo("anna's");
        assertThat(get(trusting + "/org/shared/resolve/" + older + "/w").body()).isEqualTo("ben's");
        miss("RevisionNotFound", trusting + "/org/shared/resolve/dev/w");
    }

    @Test
    void a_known_revision_outlasts_the_tracker() throws IOException {
        push(anna, "lasting", Map.of("w", "one"));
        String url = plain + "/anna/lasting/resolve/main/w";
        assertThat(get(url).body()).isEqualTo("one");
        AtomicInteger refused = new AtomicInteger();

        homes.tracker().intercept(request -> {
            if (!request.getTarget().contains("/anna/lasting/")) return null;
            refused.incrementAndGet();
            return FakeTracker.problem(500, "internal", "down");
        });
        try {
            await().until(() -> {
                assertThat(get(url).body()).isEqualTo("one");
                return refused.get() > 0;
            });
        } finally {
            homes.tracker().intercept(_ -> null);
        }
    }

    @Test
    void a_gateway_that_restarts_without_the_tracker_serves_what_it_served_before() throws Exception {
        String old = hub.commit("org/offline", "main", Map.of("w", "old"));
        succeed(anna, "import", "hf://org/offline");
        String commit = hub.commit("org/offline", "main", Map.of("w", "new"));
        succeed(anna, "import", "hf://org/offline");
        push(anna, "offline", Map.of("w", "pushed"));
        CommandLineRunner dora = homes.registered("dora");
        String before = startGateway(dora, "dora", "gateway-trust = [\"ben\", \"anna\"]");
        Map<String, String> files = Map.of(
                "/org/offline/resolve/" + old + "/w",
                "old",
                "/org/offline/resolve/main/w",
                "new",
                "/anna/offline/resolve/main/w",
                "pushed");
        files.forEach((path, content) -> assertThat(get(before + path).body()).isEqualTo(content));
        succeed(dora, "stop");

        homes.tracker()
                .intercept(request -> request.getTarget().contains("offline")
                        ? FakeTracker.problem(503, "store-unavailable", "down")
                        : null);
        try {
            homes.start(dora, "dora");
            String after = gatewayOf(dora, "dora");

            files.forEach((path, content) ->
                    assertThat(get(after + path).body()).as(path).isEqualTo(content));
            assertThat(json(after + "/api/models/org/offline/refs").findValuesAsString("targetCommit"))
                    .containsExactly(commit);
            assertThat(head(after + "/org/offline/resolve/unknown/w").statusCode())
                    .isEqualTo(503);
            assertThat(head(after + "/api/models/org/offline-too/refs").statusCode())
                    .isEqualTo(503);
        } finally {
            homes.tracker().intercept(_ -> null);
        }
    }

    @Test
    void a_miss_does_not_repeat_odd_text_as_a_command() {
        assertThat(miss("RepoNotFound", trusting + "/org/none/resolve/a%3Brm%20x%C3%A4/w"))
                .endsWith("hf://org/none@REV");
        assertThat(miss("RepoNotFound", trusting + "/api/models/a%3Bb/c")).endsWith("hf://ORG/REPO");
    }

    @Test
    void a_trusted_name_must_be_a_members_name() throws IOException {
        var ran = homes.registered("carl").run("gateway", "--port", "0", "--trust", "anna,ben");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("\"anna,ben\" for --trust");
    }
}
