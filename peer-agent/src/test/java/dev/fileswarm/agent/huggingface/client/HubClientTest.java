package dev.fileswarm.agent.huggingface.client;

import static dev.fileswarm.agent.huggingface.client.StandInHub.body;
import static dev.fileswarm.agent.huggingface.client.StandInHub.entry;
import static dev.fileswarm.agent.huggingface.client.StandInHub.json;
import static dev.fileswarm.agent.huggingface.client.StandInHub.redirect;
import static dev.fileswarm.agent.huggingface.client.StandInHub.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.fileswarm.agent.base.time.NoJitter;
import dev.fileswarm.agent.bucket.http.ProxyVariables;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.Credentials;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hub's client against a stand-in, with its delays recorded instead of waited for. */
@Timeout(30)
@Tag("slow")
@Tag("hub")
class HubClientTest {
    private static final HubSource SOURCE = HubSource.parse("hf://org/model");
    private static final String WEIGHTS = "0123456789";

    @AutoClose
    private StandInHub hub;

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final List<Long> delaySeconds = new ArrayList<>();
    private String commit;
    private Path target;

    @BeforeEach
    void start() throws IOException {
        hub = new StandInHub();
        commit = hub.commit("org/model", "main", Map.of("a #?%.txt", "hello\n", "empty", "", "w.bin", WEIGHTS));
        environment.put("HF_ENDPOINT", hub.url() + "/");
        target = folder.resolve("target");
    }

    private HubClient client() throws AgentException {
        return new HubClient(
                environment, new Retries(delay -> delaySeconds.add(delay.toSeconds()), new NoJitter(), _ -> {}));
    }

    private HubClient.Revision resolve() throws Exception {
        try (HubClient client = client()) {
            return client.resolve(SOURCE);
        }
    }

    private List<HubFile> list() throws Exception {
        try (HubClient client = client()) {
            return client.list(SOURCE.repository(), commit);
        }
    }

    private long download(String path) throws Exception {
        HubFile file = list().stream()
                .filter(listed -> listed.path().equals(path))
                .findFirst()
                .orElseThrow();
        try (HubClient client = client()) {
            return client.download(SOURCE.repository(), commit, file, target, _ -> {});
        }
    }

    private static AgentException assertFails(String code, Executable call) {
        AgentException failure = assertThrows(AgentException.class, call);
        assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
        return failure;
    }

    private static List<String> headers(List<RecordedRequest> requests, String name) {
        return requests.stream().map(request -> request.getHeaders().get(name)).toList();
    }

    @Test
    void a_file_outside_lfs_is_checked_against_the_hash_that_git_gives_it() throws Exception {
        assertThat(list())
                .hasSize(3)
                .contains(new HubFile("a #?%.txt", 6, "ce013625030ba8dba906f756967f9e9ca394464a", false));

        assertThat(download("a #?%.txt")).isEqualTo(6);
        assertThat(target).hasContent("hello\n");
        assertThat(download("empty")).isZero();
        assertThat(target).isEmptyFile();
    }

    @ParameterizedTest
    @CsvSource({"w.bin, 9876543210", "a #?%.txt, HELLO!"})
    void altered_bytes_are_refused_and_not_kept(String path, String altered) {
        hub.script(path, body(altered), body(altered));

        assertThat(assertFails("integrity", () -> download(path))).hasMessageContaining(path);
        assertThat(target).isEmptyFile();
    }

    @Test
    void a_download_resumes_where_the_last_run_or_the_last_answer_ended() throws Exception {
        Files.writeString(target, "012");
        hub.script(
                "w.bin",
                status(206, "Content-Range: bytes 3-9/10")
                        .newBuilder()
                        .body("345")
                        .build());

        assertThat(download("w.bin")).isEqualTo(7);

        assertThat(target).hasContent(WEIGHTS);
        assertThat(headers(hub.cdnRequests, "Range")).containsExactly("bytes=3-9", "bytes=6-9");
    }

    @Test
    void a_huge_file_is_requested_in_bounded_ranges_without_a_pause() throws Exception {
        HubFile huge = new HubFile("w.bin", 300L << 30, "0".repeat(64), true);
        hub.script(
                "w.bin",
                status(206, "Content-Range: bytes 0-2/" + huge.size())
                        .newBuilder()
                        .body("012")
                        .build(),
                status(404));

        try (HubClient client = client()) {
            assertFails("hub-not-found", () -> client.download(SOURCE.repository(), commit, huge, target, _ -> {}));
        }

        assertThat(headers(hub.cdnRequests, "Range")).containsExactly("bytes=0-4294967295", "bytes=3-4294967298");
        assertThat(target).hasContent("012");
        assertThat(delaySeconds).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "HOME, '', .cache/huggingface/token",
        "XDG_CACHE_HOME, '', huggingface/token",
        "HF_HOME, '', token",
        "HF_TOKEN_PATH, mine, mine"
    })
    void a_saved_token_is_sent_unless_it_is_overridden_or_disabled(String variable, String value, String path)
            throws Exception {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "saved\n");
        environment.put(variable, folder.resolve(value).toString());
        hub.script("/revision/", status(403));

        assertThat(assertFails("hub-denied", this::resolve).advice().text()).contains(file.toString());
        environment.put("HF_TOKEN", "given");
        resolve();
        environment.putAll(Map.of("HF_TOKEN", "", "HF_HUB_DISABLE_IMPLICIT_TOKEN", "1"));
        resolve();

        assertThat(headers(hub.hubRequests, "Authorization")).containsExactly("Bearer saved", "Bearer given", null);
    }

    @Test
    void a_token_that_powershell_has_saved_is_sent() throws Exception {
        Path file = Files.writeString(folder.resolve("token"), "\ufeffsaved\r\n", StandardCharsets.UTF_16LE);
        environment.put("HF_TOKEN_PATH", file.toString());

        resolve();

        assertThat(headers(hub.hubRequests, "Authorization")).containsExactly("Bearer saved");
    }

    @ParameterizedTest
    @CsvSource({"407, '', password", "407, me:wrong@, password", "403, '', refuses to connect"})
    void a_proxy_that_refuses_a_tunnel_is_named_and_not_retried(int status, String user, String reason)
            throws Exception {
        try (MockWebServer proxy = new MockWebServer()) {
            proxy.start(InetAddress.getLoopbackAddress(), 0);
            proxy.enqueue(status(status));
            environment.put("HF_ENDPOINT", "https://127.0.0.1:" + hub.hub.getPort());
            environment.put("https_proxy", "http://" + user + "127.0.0.1:" + proxy.getPort());

            assertThat(assertFails("hub-denied", this::resolve)).hasMessageContaining(reason);
            assertThat(delaySeconds).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"xyz", "9876543210", "longer than the file"})
    void wrong_leftovers_are_replaced(String leftover) throws Exception {
        Files.writeString(target, leftover);

        download("w.bin");

        assertThat(target).hasContent(WEIGHTS);
    }

    @Test
    void a_server_that_ignores_the_range_and_sends_too_much_still_gives_the_file() throws Exception {
        Files.writeString(target, "012");
        hub.script("w.bin", body(WEIGHTS + " and more"));

        assertThat(download("w.bin")).isEqualTo(10);
        assertThat(target).hasContent(WEIGHTS);
    }

    @Test
    void retries_that_make_progress_are_not_counted() throws Exception {
        for (int length = 1; length < 9; length++) hub.script("w.bin", body(WEIGHTS.substring(0, length)));

        download("w.bin");

        assertThat(target).hasContent(WEIGHTS);
        assertThat(delaySeconds).hasSize(8).containsOnly(1L);
    }

    @Test
    void retries_wait_as_long_as_the_hub_asks() throws Exception {
        hub.script(
                "/revision/",
                status(429, "RateLimit: \"api\";r=0;t=55", "Retry-After: 3"),
                status(429, "RateLimit: \"api\";r=9;t=55", "Retry-After: 7"),
                status(502),
                status(503, "Retry-After: Wed, 21 Oct 2015 07:28:00 GMT"));

        assertThat(resolve().commit()).isEqualTo(commit);
        assertThat(delaySeconds).containsExactly(56L, 7L, 4L, 8L);
    }

    @Test
    void a_hub_that_keeps_failing_or_asks_for_hours_is_given_up() {
        hub.script("/revision/", status(429, "Retry-After: 7200"));
        for (int i = 0; i < 6; i++) hub.script("/revision/", status(500));

        assertThat(assertFails("hub-unavailable", this::resolve).advice().text())
                .contains("120 minutes");
        assertFails("hub-unavailable", this::resolve);
        assertThat(delaySeconds).containsExactly(1L, 2L, 4L, 8L, 16L);
    }

    @ParameterizedTest
    @CsvSource({"401, hub-denied", "403, hub-denied", "404, hub-not-found", "418, hub-invalid-answer"})
    void a_refusal_is_explained_and_not_retried(int status, String code) {
        hub.script("/revision/", status(status, "X-Error-Message: ask the owner"));

        assertThat(assertFails(code, this::resolve)).hasMessageContaining("ask the owner");
        assertThat(delaySeconds).isEmpty();
    }

    @Test
    void the_token_goes_to_the_hub_alone() throws Exception {
        environment.put("HF_TOKEN", "secret");
        String cdn = "http://127.0.0.1:" + hub.cdn.getPort();
        String tree = "/api/models/org/model/tree/" + commit;
        hub.script("/tree/", redirect(cdn + tree));

        download("w.bin");

        assertThat(headers(hub.hubRequests, "Authorization")).containsOnly("Bearer secret");
        assertThat(headers(hub.cdnRequests, "Authorization"))
                .hasSizeGreaterThan(1)
                .containsOnlyNulls();
    }

    @Test
    void every_page_is_asked_of_the_endpoint_whatever_the_link_names() throws Exception {
        String origin = "http://127.0.0.1:" + hub.cdn.getPort() + "/api/models/org/model/tree/" + commit;
        hub.script(
                "/tree/",
                json(List.of())
                        .newBuilder()
                        .addHeader("Link", "<" + origin + "?cursor=2>; rel=\"next\"")
                        .build());

        assertThat(list()).extracting(HubFile::path).containsExactly("empty", "w.bin");
        assertThat(hub.cdnRequests).isEmpty();
    }

    @Test
    void the_page_of_a_proxy_does_not_replace_a_partial_file() throws Exception {
        Files.writeString(target, "012");
        hub.script(
                "w.bin",
                status(200, "Content-Type: text/html")
                        .newBuilder()
                        .body("<h1>Sign in</h1>")
                        .build());

        assertFails("hub-invalid-answer", () -> download("w.bin"));
        assertThat(target).hasContent("012");
    }

    @Test
    void the_token_follows_a_rename_but_does_not_return_from_another_host() throws Exception {
        environment.put("HF_TOKEN", "secret");
        String path = "/api/models/org/model/revision/main";
        hub.script(
                "/revision/",
                redirect(path),
                redirect("http://127.0.0.1:" + hub.cdn.getPort() + path),
                redirect(hub.url() + path));

        resolve();

        assertThat(headers(hub.hubRequests, "Authorization")).containsExactly("Bearer secret", "Bearer secret", null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../x", "/x", "a/../../x", "a//b", ".", "", "a\\b", "a\u0000", "a\nb", "twice", "twice/below"})
    void a_listing_with_an_unsafe_path_is_refused(String path) {
        hub.script("/tree/", json(List.of(entry("twice", "x"), entry("twice.txt", "x"), entry(path, "x"))));

        assertFails("hub-invalid-answer", this::list);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<html>",
                "",
                "null",
                "{}",
                "{\"sha\":\"../x\"}",
                "[{\"type\":\"file\",\"path\":\"a\",\"size\":1e99}]"
            })
    void an_answer_of_something_that_is_no_hub_is_refused(String answer) {
        hub.script("/api/", body(answer), body(answer));

        assertFails("hub-invalid-answer", this::resolve);
        assertFails("hub-invalid-answer", this::list);
    }

    @Test
    void loops_of_redirects_and_of_pages_end() {
        for (int i = 0; i < 20; i++) hub.script("/revision/", redirect("main"));
        MockResponse page = json(List.of())
                .newBuilder()
                .addHeader("Link", "<?recursive=true>; rel=\"next\"")
                .build();
        hub.script("/tree/", page, page);

        assertThat(assertFails("hub-invalid-answer", this::resolve)).hasMessageContaining("redirects");
        assertThat(assertFails("hub-invalid-answer", this::list)).hasMessageContaining("loop");
    }

    @Test
    void hidden_hashes_mean_that_a_token_is_needed() {
        Map<String, Object> entry = entry("w.bin", WEIGHTS);
        entry.put("lfs", Map.of("oid", "*".repeat(64), "size", 10));
        hub.script("/tree/", json(List.of(entry)));

        assertThat(assertFails("hub-denied", this::list).advice().text()).contains("HF_TOKEN");
    }

    @Test
    void requests_go_through_the_proxy_with_its_password_unless_the_host_is_exempt() throws Exception {
        environment.put("HTTP_PROXY", "http://me:p%40ss@127.0.0.1:" + hub.cdn.getPort());
        hub.script("/revision/", status(407));

        assertThat(resolve().commit()).isEqualTo(commit);
        assertThat(hub.hubRequests).isEmpty();
        assertThat(headers(hub.cdnRequests, "Proxy-Authorization"))
                .containsExactly(null, Credentials.basic("me", "p@ss"));

        environment.put("no_proxy", "example.org, 127.0.0.1");
        resolve();
        assertThat(hub.hubRequests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "https://hub.example, secure",
        "http://hub.example, any",
        "https://a.corp.example, ",
        "https://corp.example, ",
        "https://notcorp.example, secure"
    })
    void the_proxy_depends_on_scheme_and_host(URI target, String expected) throws Exception {
        var proxies = new ProxyVariables(
                Map.of("https_proxy", "secure:1", "ALL_PROXY", "any:1", "NO_PROXY", ".corp.example"),
                ErrorCode.BAD_HUB_SETTING);

        Proxy proxy = proxies.select(target).getFirst();

        if (expected == null) assertThat(proxy).isEqualTo(Proxy.NO_PROXY);
        else assertThat(proxy.address().toString()).startsWith(expected + "/");
    }

    @Test
    void tls_needs_a_trusted_certificate_and_is_never_left() throws Exception {
        HeldCertificate certificate = new HeldCertificate.Builder()
                .addSubjectAlternativeName("127.0.0.1")
                .build();
        try (MockWebServer secure = new MockWebServer()) {
            secure.useHttps(new HandshakeCertificates.Builder()
                    .heldCertificate(certificate)
                    .build()
                    .sslSocketFactory());
            secure.start(InetAddress.getLoopbackAddress(), 0);
            secure.enqueue(redirect(hub.url() + "/api/models/org/model/revision/main"));
            environment.put("HF_ENDPOINT", "https://127.0.0.1:" + secure.getPort());

            assertThat(assertFails("hub-unavailable", this::resolve)).hasMessageContaining("not trusted");

            environment.put(
                    "SSL_CERT_FILE",
                    Files.writeString(target, certificate.certificatePem()).toString());
            assertThat(assertFails("hub-invalid-answer", this::resolve)).hasMessageContaining("without TLS");
            assertThat(hub.hubRequests).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HF_ENDPOINT, ftp://secret",
        "HF_ENDPOINT, https://me:secret@hub.example",
        "HF_TOKEN, my secret",
        "https_proxy, socks5://me:secret@proxy.example",
        "SSL_CERT_FILE, missing.pem"
    })
    void a_bad_variable_is_named_without_showing_secrets(String variable, String value) {
        environment.put(variable, value);

        assertThat(assertFails("bad-hub-setting", this::client))
                .hasMessageContaining(variable)
                .hasMessageNotContaining("secret");
    }
}
