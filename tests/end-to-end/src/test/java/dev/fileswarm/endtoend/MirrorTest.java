package dev.fileswarm.endtoend;

import static dev.fileswarm.endtoend.StandInHub.COMMIT;
import static dev.fileswarm.endtoend.StandInHub.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Real agents mirror a stand-in for the hub. Each test has its own repository, and a test that stops a mirror has its own mirror. */
@ExtendWith(SharedTracker.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("hub")
class MirrorTest {
    private static final int HALF = 600_000;
    private static final byte[] WEIGHTS = random(2 * HALF, 1);
    private static final Map<String, byte[]> MODEL = Map.of("model.bin", WEIGHTS);
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private StandInHub hub;
    private Network network;
    private Gateway anna;
    private Gateway ben;

    /** Its cache is too small for the weights. */
    private Gateway tiny;

    @BeforeAll
    void start(Tracker tracker, @TempDir Path folder) throws Exception {
        hub = new StandInHub();
        network = Network.join(tracker, folder);
        anna = mirror(home("mi-anna"), "mi-anna", "hf://Org/*", "--cache-size=24MiB");
        Fileswarm home = home("mi-ben");
        Files.writeString(folder.resolve("mi-ben/config.toml"), "metrics-port = 0\n", StandardOpenOption.APPEND);
        ben = new Gateway(home, "--trust=mi-anna");
        tiny = new Gateway(home("mi-tiny"), "--trust=mi-anna", "--cache-size=1MiB");
    }

    @AfterAll
    void stop() {
        http.shutdownNow();
        network.close();
        hub.close();
    }

    @Test
    void clients_of_all_gateways_read_one_download_while_it_runs() throws Exception {
        byte[] large = random(10 << 20, 2);
        StandInHub.Repository repository =
                hub.add("org/cold", Map.of("model.bin", large, "onnx/other.bin", WEIGHTS, "empty", new byte[0]));
        repository.holdHalfway();
        assertThat(ben.text("/api/models/org/cold")).contains(COMMIT, "onnx/other.bin");
        assertThat(ben.text("/api/models/org/cold/tree/main"))
                .contains("\"directory\"")
                .doesNotContain("other.bin");
        assertThat(ben.text("/api/models/org/cold/refs")).contains("refs/heads/main", COMMIT);
        assertThat(ben.text("/org/cold/resolve/main/empty")).isEmpty();
        assertThat(header(ben.head("/org/cold/resolve/main/onnx/other.bin"), "Content-Length"))
                .isEqualTo("1200000");

        List<InputStream> clients = new ArrayList<>();
        for (Gateway gateway : List.of(ben, ben, anna, tiny)) clients.add(gateway.begin("org/cold", large));
        repository.release();

        for (InputStream client : clients) assertRest(client, large);
        assertRest(ben.get(weights("org/cold"), "Range", "bytes=" + HALF + "-").body(), large);
        assertThat(repository.downloads).containsExactly("model.bin@0");
        awaitCopies("org/cold", 2);
    }

    @Test
    void wrong_bytes_never_complete_a_file_and_cannot_be_resumed() throws Exception {
        StandInHub.Repository repository = hub.add("org/wrong-once", MODEL);
        repository.wrongDownloads.set(1);
        repository.holdHalfway();
        byte[] wrong = WEIGHTS.clone();
        wrong[0]++;
        List<InputStream> clients = new ArrayList<>();
        for (Gateway gateway : List.of(anna, ben, tiny)) clients.add(gateway.begin("org/wrong-once", wrong));
        repository.release();

        for (InputStream client : clients) assertThatIOException().isThrownBy(client::readAllBytes);
        // A client may also resume at a gateway that has not seen the wrong bytes.
        for (Gateway gateway : List.of(anna, ben, tiny, new Gateway(home("mi-unaware"), "--trust=mi-anna"))) {
            HttpResponse<InputStream> resumed = gateway.get(weights("org/wrong-once"), "Range", "bytes=" + HALF + "-");
            assertThat(resumed.statusCode()).isEqualTo(200);
            assertThat(resumed.body().readAllBytes()).isEqualTo(WEIGHTS);
            assertMiss(gateway.get(weights("org/wrong-once"), "Range", "bytes=5-9"), 409, null, "whole file");
            assertThat(header(gateway.head(weights("org/wrong-once")), "Accept-Ranges"))
                    .isEqualTo("none");
        }
    }

    @Test
    void a_file_that_stays_wrong_is_refused_without_further_downloads() throws Exception {
        StandInHub.Repository repository = hub.add("org/wrong", Map.of("model.bin", new byte[1]));
        repository.wrongDownloads.set(100);

        for (Gateway gateway : List.of(ben, anna))
            assertMiss(gateway.get(weights("org/wrong")), 502, null, "does not match");

        assertThat(repository.downloads).hasSize(2);
    }

    @Test
    void a_short_rate_limit_is_waited_out_and_a_long_one_is_reported() throws Exception {
        StandInHub.Repository brief = hub.add("org/brief", MODEL);
        brief.throttles.add(0);
        assertThat(ben.text("/api/models/org/brief")).contains(COMMIT);
        brief.throttles.add(0);
        assertRest(ben.begin("org/brief", WEIGHTS), WEIGHTS);

        hub.add("org/throttled", MODEL).throttles.addAll(Collections.nCopies(100, 3_600));
        ben.awaitFailure(503, "answered 429", "/api/models/org/throttled");
        ben.awaitFailure(429, "mirror mi-anna", weights("org/throttled"), "User-Agent", "hf_hub/1.0");
    }

    @Test
    void each_refusal_has_its_status_and_reason_and_is_counted() throws Exception {
        StandInHub.Repository unlisted = hub.add("other/model", MODEL);
        hub.add("org/gated", MODEL).info.put("gated", "manual");
        hub.add("org/private", MODEL).info.put("private", true);
        hub.add("org/huge", Map.of("model.bin", new byte[25 << 20]));

        assertMiss(ben.get(weights("other/model")), 404, "RepoNotFound", "--mirror hf://other/model");
        assertMiss(ben.get("/api/datasets/org/huge"), 404, "RepoNotFound", "--mirror hf://datasets/org/huge");
        assertMiss(ben.get(weights("org/gated")), 403, "GatedRepo", "import hf://org/gated --readers");
        assertMiss(ben.get("/org/gated/resolve/" + COMMIT + "/model.bin"), 403, "GatedRepo", "is gated");
        assertMiss(ben.get(weights("org/private")), 404, "RepoNotFound", "no public hf://org/private");
        assertMiss(ben.get(weights("org/missing")), 404, "RepoNotFound", "no public hf://org/missing");
        assertMiss(ben.get("/org/huge/resolve/v9/model.bin"), 404, "RevisionNotFound", "@v9");
        assertMiss(ben.get("/org/huge/resolve/main/none"), 404, "EntryNotFound", "has no none");
        assertMiss(ben.get(weights("org/huge")), 507, null, "--cache-size");

        assertThat(unlisted.requests).hasValue(0);
        assertThat(read(ben.agent.await("metrics are at (\\S+)").group(1)))
                .containsPattern("gateway_hub_misses_total.*\"gated\".* 2")
                .containsPattern("gateway_hub_misses_total.*\"no-space\".* 1");
    }

    @Test
    void an_import_wins_and_the_mirror_supplies_its_other_revisions() throws Exception {
        StandInHub.Repository repository = hub.add("org/pinned", Map.of("a", bytes("imported")));
        hub.usedBy(network.home("mi-anna")).run("import", "hf://org/pinned").expect(0);
        String newer = repository.commit(Map.of("a", bytes("newer")));

        assertThat(ben.text("/org/pinned/resolve/main/a")).isEqualTo("imported");
        assertThat(ben.text("/org/pinned/resolve/" + newer + "/a")).isEqualTo("newer");
    }

    @Test
    void a_client_outlasts_a_killed_mirror_and_a_branch_that_moves_meanwhile() throws Exception {
        StandInHub.Repository repository = hub.add("kill/model", MODEL);
        repository.holdHalfway();
        Fileswarm home = home("mi-killed");
        Gateway mirror = mirror(home.asProcess(), "mi-killed", "hf://kill/*");
        Gateway gateway = new Gateway(home("mi-patient"), "--trust=mi-killed");
        InputStream client = gateway.begin("kill/model", WEIGHTS);

        mirror.agent.kill();
        String moved = repository.commit(Map.of("model.bin", bytes("retrained")));
        repository.release();
        mirror(home, "mi-killed", "hf://kill/*");

        assertRest(client, WEIGHTS);
        assertThat(repository.downloads).containsExactly("model.bin@0", "model.bin@" + HALF);
        until(() -> gateway.text("/api/models/kill/model").contains(moved));
        assertThat(gateway.text(weights("kill/model"))).isEqualTo("retrained");
        assertRest(
                gateway.get("/kill/model/resolve/" + COMMIT + "/model.bin", "Range", "bytes=" + HALF + "-")
                        .body(),
                WEIGHTS);
    }

    @Test
    @Tag("story")
    void a_warm_model_needs_neither_the_mirrors_cache_nor_the_hub_nor_the_mirror() throws Exception {
        StandInHub.Repository warm =
                hub.add("warm/model", Map.of("model.bin", random(2 * HALF, 3), "unused", bytes("x")));
        hub.add("warm/other", MODEL);
        Gateway mirror = mirror(home("mi-small"), "mi-small", "hf://warm/*", "--cache-size=2MiB");
        byte[] weights = new Gateway(home("mi-holder"), "--trust=mi-small")
                .get(weights("warm/model"))
                .body()
                .readAllBytes();
        awaitCopies("warm/model", 2);

        assertRest(mirror.begin("warm/other", WEIGHTS), WEIGHTS);
        awaitCopies("warm/model", 1);
        assertRest(mirror.begin("warm/model", weights), weights);
        assertThat(warm.downloads).containsExactly("model.bin@0");

        mirror.agent.stop();
        int requests = warm.requests.get();
        Gateway fresh = new Gateway(home("mi-fresh"), "--trust=mi-small");
        assertRest(fresh.begin("warm/model", weights), weights);
        fresh.awaitFailure(503, "cannot reach the mirror mi-small", "/warm/model/resolve/main/unused");
        assertThat(warm.requests).hasValue(requests);
    }

    @Test
    void only_a_trusted_mirror_with_its_pinned_key_answers_and_the_next_takes_over() throws Exception {
        try (StandInHub otherHub = new StandInHub()) {
            for (String name : List.of("org/first", "org/second", "org/third")) {
                hub.add(name, Map.of("model.bin", bytes("anna's")));
                otherHub.add(name, Map.of("model.bin", bytes("eve's")));
            }
            Fileswarm home = otherHub.usedBy(home("mi-eve"));
            Gateway eve = mirror(home, "mi-eve", "hf://*");
            Gateway trusting = new Gateway(home("mi-trusting"), "--trust=mi-eve", "--trust=mi-anna");
            assertThat(trusting.text(weights("org/first"))).isEqualTo("eve's");
            awaitCopies("org/first", 2);
            assertThat(ben.text(weights("org/first"))).isEqualTo("anna's");

            eve.agent.stop();
            assertThat(trusting.text(weights("org/second"))).isEqualTo("anna's");

            home.run("deregister").expect(0);
            Fileswarm impostor = otherHub.usedBy(network.home("mi-impostor"));
            impostor.run("register", "mi-eve").expect(0);
            mirror(impostor, "mi-eve", "hf://*");
            assertThat(trusting.text(weights("org/third"))).isEqualTo("anna's");
            assertMiss(trusting.get(weights("only/eve")), 502, null, "fingerprint mi-eve --accept");
        }
    }

    @Test
    void nothing_more_is_fetched_of_a_repository_that_became_gated_or_private() throws Exception {
        Gateway caching = new Gateway(home("mi-refused"), "--trust=mi-anna");
        for (String field : List.of("gated", "private")) {
            StandInHub.Repository repository = hub.add("org/now-" + field, MODEL);
            String file = "/org/now-" + field + "/resolve/" + COMMIT + "/model.bin";
            assertThat(caching.head(file).statusCode()).isEqualTo(200);
            repository.info.put(field, true);

            for (Gateway gateway : List.of(caching, anna, tiny)) {
                assertThat(List.of(
                                gateway.get(file, "Range", "bytes=0-7").statusCode(),
                                gateway.get(file).statusCode()))
                        .containsOnly(field.equals("gated") ? 403 : 404);
            }
            assertThat(repository.downloads).isEmpty();
        }
    }

    @Test
    void a_restarted_mirror_follows_the_hubs_metadata_but_not_the_page_of_a_proxy() throws Exception {
        Fileswarm home = home("mi-proxied").with("HF_TOKEN", "").with("HF_HUB_DISABLE_IMPLICIT_TOKEN", "1");
        Gateway before = mirror(home, "mi-proxied", "hf://proxied/*");
        List<Integer> statuses = List.of(200, 401, 403, 404);
        for (int status : statuses) {
            StandInHub.Repository repository = hub.add("proxied/" + status, Map.of("model.bin", bytes("cached")));
            assertThat(before.text(weights("proxied/" + status))).isEqualTo("cached");
            repository.proxyStatus = status;
        }
        StandInHub.Repository retagged = hub.add("proxied/tags", MODEL);
        assertThat(before.text("/api/models/proxied/tags")).contains(COMMIT);
        retagged.info.put("tags", List.of("added"));
        hub.add("proxied/new", MODEL).proxyStatus = 404;
        before.agent.stop();

        Gateway after = mirror(home, "mi-proxied", "hf://proxied/*");

        for (int status : statuses)
            assertThat(after.text(weights("proxied/" + status))).isEqualTo("cached");
        after.awaitFailure(503, "answered 404", weights("proxied/new"));
        until(() -> after.text("/api/models/proxied/tags/revision/main").contains("added"));
    }

    @Test
    void the_rest_of_a_rate_limit_is_passed_on() throws Exception {
        hub.add("org/window", MODEL).throttles.add(600);
        hub.add("org/hours", MODEL).throttles.addAll(Collections.nCopies(100, 7_200));
        StandInHub.Repository listed = hub.add("org/listed", MODEL);
        assertThat(ben.text("/api/models/org/listed")).contains(COMMIT);
        listed.throttles.add(600);

        Map.of("org/window", 600, "org/listed", 600, "org/hours", 7_200)
                .forEach((name, seconds) -> patiently().untilAsserted(() -> {
                    HttpResponse<?> response = ben.send("GET", weights(name), "User-Agent", "hf_hub/1.0");
                    assertMiss(response, 429, null, "answered 429");
                    assertThat(Integer.parseInt(header(response, "Retry-After")))
                            .isBetween(seconds - 200, seconds);
                    assertThat(header(response, "RateLimit")).endsWith(";r=0;t=" + header(response, "Retry-After"));
                }));
    }

    @Test
    void ranges_outlast_the_restart_of_a_mirror_whose_file_was_passed_through() throws Exception {
        StandInHub.Repository repository = hub.add("pass/model", MODEL);
        repository.holdHalfway();
        Fileswarm home = home("mi-restarted");
        Gateway mirror = mirror(home, "mi-restarted", "hf://pass/*");
        Gateway gateway = new Gateway(home("mi-passing"), "--trust=mi-restarted", "--cache-size=1MiB");
        InputStream client = gateway.begin("pass/model", WEIGHTS);
        mirror.agent.stop();
        assertThatIOException().isThrownBy(client::readAllBytes);
        repository.release();

        mirror(home, "mi-restarted", "hf://pass/*");

        gateway.assertRange(weights("pass/model"), 0, 1);
        gateway.assertRange(weights("pass/model"), HALF, 2 * HALF);
    }

    @Test
    void after_a_wrong_header_only_a_client_that_starts_again_gets_ranges() throws Exception {
        hub.add("org/header", MODEL).wrongDownloads.set(1);
        String file = weights("org/header");
        assertThat(anna.get(file, "Range", "bytes=0-7").body().readAllBytes()).hasSize(8);
        patiently()
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> Arrays.equals(anna.get(file).body().readAllBytes(), WEIGHTS));

        anna.assertRange(file, 0, 1);
        assertMiss(anna.get(file, "Range", "bytes=100-199"), 409, null, "whole file");
        anna.assertRange(file, 0, HALF);
        anna.assertRange(file, HALF, 2 * HALF);
        assertMiss(anna.get(file, "Range", "bytes=" + HALF + "-" + 2 * HALF), 409, null, "whole file");
    }

    @Test
    void the_first_request_waits_for_a_long_listing() throws Exception {
        hub.add("org/long", shards(2_500, bytes("x"))).pageDelay = Duration.ofMillis(2_200);

        HttpResponse<InputStream> response = anna.send("GET", "/api/models/org/long");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(JSON.readTree(response.body()).path("siblings")).hasSize(2_500);
    }

    @Test
    void headers_of_shards_start_no_download() throws Exception {
        Map<String, byte[]> shards = shards(80, Arrays.copyOf(WEIGHTS, 300_000));
        StandInHub.Repository repository = hub.add("org/shards", shards);

        for (String shard : shards.keySet()) ben.assertRange("/org/shards/resolve/main/" + shard, 0, 100_001);
        anna.assertRange("/org/shards/resolve/main/0.safetensors", 8, 200_000);

        assertThat(repository.downloads).isEmpty();
    }

    @Test
    void weights_leave_downloads_for_small_files() throws Exception {
        StandInHub.Repository repository = hub.add("busy/shards", shards(65, new byte[100]));
        hub.add("busy/other", Map.of("config.json", bytes("{}")));
        repository.holdHalfway();
        Gateway mirror = mirror(home("mi-busy"), "mi-busy", "hf://busy/*");
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 64)
                    .forEach(i -> clients.execute(() -> mirror.get("/busy/shards/resolve/main/" + i + ".safetensors")));
        }

        assertThat(mirror.text("/busy/other/resolve/main/config.json")).isEqualTo("{}");
        mirror.awaitFailure(503, "64 downloads", "/busy/shards/resolve/main/64.safetensors");
        repository.release();
    }

    /** Distinct files that start with the same bytes. */
    private static Map<String, byte[]> shards(int count, byte[] start) {
        return IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(i -> i + ".safetensors", i -> Arrays.copyOf(start, start.length + i)));
    }

    @Test
    void a_fingerprint_decides_before_the_first_contact_and_mistakes_are_reported() throws Exception {
        hub.add("org/fingerprinted", Map.of("model.bin", bytes("mirrored")));
        hub.add("else/imported", Map.of("model.bin", bytes("imported")));
        Fileswarm mirror = hub.usedBy(network.home("mi-anna"));
        mirror.run("import", "hf://else/imported").expect(0);
        String right = "--trust=mi-anna="
                + JSON.readTree(mirror.run("fingerprint", "--json").out())
                        .path("fingerprint")
                        .asString();
        String wrong = "--trust=mi-anna=" + "0".repeat(32);
        Fileswarm home = home("mi-careful");
        assertThat(home.run("gateway", "--trust=mi-anna=").expect(2).err()).contains("invalid fingerprint");
        assertThat(home.run("gateway", right, wrong).expect(2).err()).contains("two fingerprints");

        // The last round has a pin, records and cached files from the one before.
        for (String trust : List.of(wrong, right, wrong)) {
            Gateway gateway = new Gateway(home, trust, "--trust=mi-typo");
            gateway.agent.await("trusts mi-typo, but no machine");
            if (trust.equals(right)) {
                assertThat(gateway.text(weights("org/fingerprinted"))).isEqualTo("mirrored");
                assertThat(gateway.text(weights("else/imported"))).isEqualTo("imported");
            } else {
                assertThat(home.run("gateway", "--port=0", trust, "--trust=mi-typo")
                                .expect(0)
                                .err())
                        .contains("does not have the fingerprint");
                gateway.awaitFailure(502, "does not have the fingerprint", weights("org/fingerprinted"));
                gateway.awaitFailure(502, "does not have the fingerprint", weights("else/imported"));
            }
            gateway.agent.stop();
        }
    }

    private Fileswarm home(String name) {
        Fileswarm home = hub.usedBy(network.home(name));
        home.run("register", name).expect(0);
        return home;
    }

    private Gateway mirror(Fileswarm home, String name, String pattern, String... options) {
        Gateway mirror = new Gateway(
                home,
                Stream.concat(Stream.of("--mirror", pattern), Stream.of(options))
                        .toArray(String[]::new));
        until(() -> !records("kind=patterns&mirror=" + name).isEmpty());
        return mirror;
    }

    private void awaitCopies(String repository, int copies) {
        until(() -> records("repository=hf://" + repository)
                        .path(0)
                        .path("completeCopies")
                        .asInt(0)
                == copies);
    }

    private JsonNode records(String query) throws Exception {
        return JSON.readTree(read(network.trackerUrl() + "/api/v1/mirror-records?" + query))
                .path("items");
    }

    private String read(String url) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static void until(Callable<Boolean> condition) {
        patiently().until(condition);
    }

    private static ConditionFactory patiently() {
        return await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1));
    }

    private static String weights(String repository) {
        return "/" + repository + "/resolve/main/model.bin";
    }

    private static void assertRest(InputStream client, byte[] file) throws IOException {
        assertThat(Arrays.mismatch(client.readAllBytes(), Arrays.copyOfRange(file, HALF, file.length)))
                .as("the first wrong byte")
                .isEqualTo(-1);
    }

    private static void assertMiss(HttpResponse<?> response, int status, String code, String reason) {
        assertThat(header(response, "X-Error-Message")).contains(reason);
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(header(response, "X-Error-Code")).isEqualTo(code);
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse(null);
    }

    private static byte[] random(int size, long seed) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private final class Gateway {
        final Running agent;
        private final String url;

        Gateway(Fileswarm home, String... options) {
            this.agent = home.start(Stream.concat(Stream.of("gateway", "--port=0"), Stream.of(options))
                    .toArray(String[]::new));
            this.url = agent.await("gateway is at (\\S+)/").group(1);
            agent.await("is online at ");
        }

        HttpResponse<InputStream> send(String method, String path, String... headers) throws Exception {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(url + path)).method(method, HttpRequest.BodyPublishers.noBody());
            if (headers.length > 0) request.headers(headers);
            return http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        }

        /** Repeats the request after a 503, as clients do. */
        HttpResponse<InputStream> get(String path, String... headers) {
            return patiently().until(() -> send("GET", path, headers), response -> response.statusCode() != 503);
        }

        HttpResponse<InputStream> head(String path) {
            return patiently().until(() -> send("HEAD", path), response -> response.statusCode() != 503);
        }

        /** On a busy machine, a timeout may come before the expected reason. */
        void awaitFailure(int status, String reason, String path, String... headers) {
            patiently().untilAsserted(() -> assertMiss(send("GET", path, headers), status, null, reason));
        }

        void assertRange(String path, int start, int end) throws IOException {
            HttpResponse<InputStream> response = get(path, "Range", "bytes=" + start + "-" + (end - 1));
            assertThat(response.statusCode())
                    .as(header(response, "X-Error-Message"))
                    .isEqualTo(206);
            assertThat(response.body().readAllBytes()).isEqualTo(Arrays.copyOfRange(WEIGHTS, start, end));
        }

        String text(String path) throws IOException {
            return new String(get(path).body().readAllBytes(), StandardCharsets.UTF_8);
        }

        /** Requests the weights, and checks their first {@code HALF} bytes. */
        InputStream begin(String repository, byte[] expected) throws IOException {
            HttpResponse<InputStream> response = get(weights(repository));
            assertThat(response.statusCode())
                    .as(header(response, "X-Error-Message"))
                    .isEqualTo(200);
            assertThat(response.body().readNBytes(HALF)).isEqualTo(Arrays.copyOf(expected, HALF));
            return response.body();
        }
    }
}
