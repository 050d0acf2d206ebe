package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent's metrics and readiness, and the alert rules. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("rollouts")
class MonitoringTest {
    private static final Path RULES = Fileswarm.CHECKOUT.resolve("packaging/prometheus");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Network network;
    private Running agent;
    private URI metrics;

    @BeforeEach
    void join(Tracker tracker, @TempDir Path folder) {
        network = Network.join(tracker, folder);
    }

    @AfterEach
    void leave() {
        network.close();
    }

    @Test
    void an_agent_is_ready_from_its_first_successful_hook_until_its_version_is_gone() throws Exception {
        network.peer("mon-anna");
        Fileswarm anna = network.home("mon-anna");
        Fileswarm web = start("mon-web", "site = \"berlin\"");
        assertThat(get("/ready").statusCode()).isEqualTo(200);

        Path into = network.folder("the \"live\" one");
        Path seen = network.folder("hook").resolve("statuses");
        String hook = "curl -s -o /dev/null -w '%%{http_code} ' %s >>%s; test $(wc -w <%2$s) != 2"
                .formatted(metrics.resolve("/ready"), seen);
        web.run("subscribe", "mon-anna/model", "--into", into.toString(), "--on-update", hook)
                .expect(0);
        assertThat(get("/ready").body()).contains("mon-anna/model has no live version (waiting)");
        assertThat(value("ready")).isZero();

        anna.run("push", network.file("model/weights", 100_000, 1).getParent().toString(), "model", "--wait")
                .expect(0);
        assertThat(value("ready")).isOne();
        assertThat(value("subscription_state.*\"live\"}")).isOne();
        assertThat(Pattern.compile("subscription_state.*state=\"(\\w+)")
                        .matcher(get("/metrics").body())
                        .results())
                .extracting(series -> series.group(1))
                .containsExactlyInAnyOrder("waiting", "downloading", "staged", "live", "failed");
        assertThat(value("transfer_bytes_total.*\"received\",site=\"berlin\"}")).isGreaterThan(100_000);

        assertThat(anna.run(
                                "push",
                                network.file("model/weights", 100_000, 2)
                                        .getParent()
                                        .toString(),
                                "model",
                                "--wait")
                        .status())
                .isNotZero();
        assertThat(seen)
                .as("readiness during the first hook, the failed one and the revert")
                .hasContent("503 200 200 ");
        assertThat(value("subscription_state.*\"failed\"}")).isOne();
        assertThat(value("subscription_live_version.*")).isOne();
        assertThat(value("subscription_wanted_version.*")).isEqualTo(2);

        Files.move(into, into.resolveSibling("unmounted"));
        assertThat(get("/ready").statusCode()).isEqualTo(503);
    }

    @Test
    void a_watch_that_a_colleague_has_overtaken_is_behind_at_once() throws Exception {
        network.peer("mon-carl");
        Fileswarm carl = network.home("mon-carl");
        Fileswarm dora = start("mon-dora", "");
        Path copy = network.folder("carls").resolve("lab");
        dora.run("push", network.file("lab/a.txt", 100, 1).getParent().toString(), "--watch")
                .expect(0);
        dora.run("writers", "lab", "add", "mon-carl").expect(0);
        assertThat(value("watch_behind.*")).isZero();
        assertThat(value("watch_held.*")).isZero();

        carl.run("get", "mon-dora/lab", "-o", copy.toString()).expect(0);
        Files.writeString(copy.resolve("b.txt"), "by Carl");
        carl.run("push", copy.toString(), "mon-dora/lab").expect(0);

        // Without an event, the watch would look at its tag after a minute.
        await().until(() -> value("watch_held.*") == 1);
        assertThat(value("watch_behind.*")).isOne();
        assertThat(value("watch_version.*")).isOne();
        assertThat(dora.run("status").err())
                .contains("is behind: mon-carl has pushed")
                .doesNotContain("warning");
    }

    @Test
    void the_gateway_counts_requests_hits_and_its_cache() throws Exception {
        network.peer("mon-ben");
        network.home("mon-ben")
                .run("offer", network.file("mon.bin", 300_000, 1).toString())
                .expect(0);
        start("mon-gateway", "gateway-port = 0\ngateway-cache-size = \"8MiB\"");
        String gateway = agent.await("the gateway is at (\\S+)").group(1);

        for (int i = 0; i < 3; i++)
            assertThat(get(gateway + "files/mon.bin").statusCode()).isEqualTo(200);

        assertThat(value("gateway_read_bytes_total.*\"miss\"}")).isEqualTo(300_000);
        assertThat(value("gateway_read_bytes_total.*\"hit\"}")).isEqualTo(600_000);
        // A request is counted just after its client has the last byte.
        assertThat(value("gateway_requests_total.*\"200\"}")).isBetween(1.0, 3.0);
        assertThat(value("gateway_cache_bytes")).isGreaterThanOrEqualTo(300_000);
        assertThat(value("gateway_cache_limit_bytes")).isEqualTo(8 << 20);
    }

    @Test
    void the_alert_rules_use_metrics_that_exist_and_promtool_accepts_both() throws Exception {
        Path root = network.folder("mon-root");
        Files.writeString(
                Files.createDirectories(root.resolve("left/.fileswarm")).resolve("state.json"),
                "{\"format\":1,\"artifact\":\"mon-rules/left\",\"versions\":[]}");
        start("mon-rules", "gateway-port = 0\nsubscriptions-root = '" + root + "'")
                .run(
                        "subscribe",
                        "mon-rules/*",
                        "--check=test -e current",
                        "--into",
                        network.folder("a \"b\"").toString())
                .expect(0);
        String ofAgent = get("/metrics").body();
        String ofTracker = metricsOf(network.tracker()) + metricsOfScheduledBackups();
        List<String> used = Pattern.compile("fileswarm_\\w+")
                .matcher(Files.readString(RULES.resolve("alerts.yml")))
                .results()
                .map(MatchResult::group)
                .toList();

        promtool(ofAgent, "check", "metrics");
        promtool("", "test", "rules", "alerts-test.yml");
        assertThat((ofAgent + ofTracker)
                        .lines()
                        .map(line -> line.replaceFirst("[ {].*", ""))
                        .distinct())
                .containsAll(used);
    }

    @Test
    void other_paths_foreign_host_names_and_a_port_in_use_are_refused() throws Exception {
        start("mon-first", "");
        assertThat(metrics).hasHost("127.0.0.1");
        assertThat(get("/").body()).contains("use /metrics, /ready or /healthz");
        try (Socket socket = new Socket(metrics.getHost(), metrics.getPort())) {
            socket.getOutputStream()
                    .write("GET /metrics HTTP/1.0\r\nHost: pages.example\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).contains(" 403 ");
        }

        Fileswarm second = configure("mon-second", "metrics-port = " + metrics.getPort());
        assertThat(second.run("peer", "mon-second").expect(1).err()).contains("cannot serve metrics", "metrics-port");
    }

    @ParameterizedTest
    @CsvSource({
        "metrics-port = 70000, from 1 to 65535",
        "metrics-bind = \"127.0.0.1\", needs a port",
        "'metrics-port = 0\nmetrics-bind = \"\"', an IP address"
    })
    void invalid_settings_name_their_line(String settings, String advice) throws IOException {
        assertThat(configure("mon-invalid", settings)
                        .run("peer", "mon-invalid")
                        .expect(1)
                        .err())
                .contains("config.toml, line", advice);
    }

    private String metricsOf(Running tracker) throws IOException, InterruptedException {
        return get(tracker.await("(http\\S+)/actuator").group(1) + "/actuator/prometheus")
                .body();
    }

    private String metricsOfScheduledBackups() throws IOException, InterruptedException {
        try (Running tracker = Fileswarm.inProcess(network.folder("mon-tracker"))
                .start("tracker", "--port=0", "--management-port=0", "--backup-dir=" + network.folder("mon-backups"))) {
            return metricsOf(tracker);
        }
    }

    private Fileswarm configure(String name, String settings) throws IOException {
        Files.writeString(network.folder(name).resolve("config.toml"), settings + "\n");
        return network.home(name);
    }

    private Fileswarm start(String name, String settings) throws IOException {
        Fileswarm home = configure(name, "metrics-port = 0\n" + settings);
        agent = network.peer(name);
        metrics = URI.create(agent.await("the metrics are at (\\S+)").group(1));
        return home;
    }

    private HttpResponse<String> get(String url) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(metrics.resolve(url)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** The value of the one series that matches a regular expression. */
    private double value(String series) throws IOException, InterruptedException {
        String text = get("/metrics").body();
        List<MatchResult> found = Pattern.compile("(?m)^fileswarm_agent_" + series + " (\\S+)$")
                .matcher(text)
                .results()
                .toList();
        assertThat(found).as("%s in %s", series, text).hasSize(1);
        return Double.parseDouble(found.getFirst().group(1));
    }

    private static void promtool(String input, String... arguments) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments))
                            .toList())
                    .directory(RULES.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            process = abort("needs promtool");
        }
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
