package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Real releases of huggingface_hub download from a second agent's gateway, which does not know the stand-in for the hub. */
@ExtendWith(SharedTracker.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@WithProcesses
@Tag("hub")
class HuggingFaceTest {
    static final List<String> RELEASES = List.of("newest", "0.x");

    private static final Path CLIENTS = Fileswarm.CHECKOUT.resolve("build/target/hub-clients");
    private static final String OWNER = "hf-importer";

    /** The reference page gives the consequence of each. */
    private static final List<String> DIFFERENCES = List.of(
            "list_repo_commits", "list_repo_refs", "list_repo_tree.tree_id", "repo_info.downloads", "repo_info.likes");

    private Network network;
    private StandInHub hub;
    private String endpoint;
    private String token;

    @BeforeAll
    void publish(Tracker tracker, @TempDir Path folder) throws Exception {
        if (RELEASES.stream().noneMatch(HuggingFaceTest::isInstalled)) return;
        network = Network.join(tracker, folder);
        hub = new StandInHub();
        for (String name : List.of("datasets/org/set", "part", "lab/model", "datasets/lab/set")) {
            hub.add(name, Map.of("config.json", StandInHub.bytes("{}"), "onnx/a b.bin", StandInHub.bytes("weights")));
        }
        List.of("lab/same", "datasets/lab/same", "org/same").forEach(this::addDescribed);
        hub.add("lab/gated", Map.of()).info.put("gated", "auto");
        Fileswarm owner = hub.usedBy(network.home(OWNER));
        owner.run("register", OWNER).expect(0);
        owner.start("gateway", "--port=0", "--mirror=hf://lab/*", "--mirror=hf://datasets/lab/*")
                .await("is online at ");
        owner.run("import", "hf://datasets/org/set").expect(0);
        owner.run("import", "hf://org/same").expect(0);
        owner.run("import", "hf://part", "--include", "*.json").expect(0);
        Path source = network.folder("source");
        for (String weights : List.of("one", "two")) {
            Files.writeString(source.resolve("weights"), weights);
            owner.run("push", source.toString(), "model", "--snapshot").expect(0);
        }

        Fileswarm gateway = network.home("hf-gateway");
        gateway.run("register", "hf-gateway").expect(0);
        token = gateway.run("gateway", "--print-token").expect(0).out().strip();
        // Any address other than loopback makes the gateway demand its token. The network stops the agent.
        Running running = gateway.start("gateway", "--bind", "0.0.0.0", "--port", "0", "--trust", OWNER);
        endpoint = "http://127.0.0.1:"
                + running.await("gateway is at http://\\S+:(\\d+)").group(1);
        running.await("is online at ");
    }

    private void addDescribed(String name) {
        byte[] header = StandInHub.bytes("{\"w\":{\"dtype\":\"U8\",\"shape\":[300000],\"data_offsets\":[0,300000]}}");
        byte[] weights = ByteBuffer.allocate(Long.BYTES + header.length + 300_000)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(header.length)
                .put(header)
                .array();
        Map<String, Object> info = hub.add(
                        name,
                        Map.of(
                                "model.safetensors",
                                weights,
                                "config.json",
                                StandInHub.bytes("{}"),
                                "onnx/a b.bin",
                                header))
                .info;
        info.put("tags", List.of("base_model:mistralai/Mistral-7B"));
        info.put("cardData", Map.of("license", "mit"));
        info.put("config", Map.of("model_type", "mistral"));
        info.put("safetensors", Map.of("parameters", Map.of("U8", 300_000), "total", 300_000));
        info.putAll(Map.of("pipeline_tag", "text-generation", "library_name", "transformers", "author", "lab"));
        info.putAll(Map.of("lastModified", "2025-01-02T03:04:05.000Z", "downloads", 7, "likes", 3));
    }

    @AfterAll
    void stop() {
        if (network != null) network.close();
        if (hub != null) hub.close();
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void snapshot_download_loads_pushed_imported_and_mirrored_repositories(String release, @TempDir Path home)
            throws IOException {
        Path script = Path.of("src/test/resources/hub_client.py");

        String output = run(release, home, "python", script.toString(), OWNER, StandInHub.COMMIT);

        assertThat(output.lines())
                .contains(
                        "latest: weights=two",
                        "v1: weights=one",
                        "tags: ['latest']",
                        "data set at " + StandInHub.COMMIT + ": config.json={}, onnx/a b.bin=weights",
                        "part: config.json={}",
                        "part at " + StandInHub.COMMIT + ": config.json={}",
                        "mirrored model: config.json={}, onnx/a b.bin=weights",
                        "mirrored data set: config.json={}, onnx/a b.bin=weights",
                        "cached as missing: False");
        assertThat(output)
                .containsPattern("left out: \\w*EntryNotFoundError .*fileswarm import hf://part@" + StandInHub.COMMIT)
                .containsPattern("gated: GatedRepoError .*fileswarm import hf://lab/gated")
                .containsPattern("repository: RepositoryNotFoundError .*fileswarm import hf://org/missing")
                .containsPattern("revision: RevisionNotFoundError .*fileswarm import hf://part@refs/pr/1");
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void hf_download_fills_a_folder(String release, @TempDir Path home) throws IOException {
        Path target = home.resolve("target");

        run(release, home, "hf", "download", OWNER + "/model", "--revision", "v1", "--local-dir", target.toString());

        assertThat(target.resolve("weights")).hasContent("one");
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void a_gateway_differs_from_the_hub_only_as_documented(String release, @TempDir Path home) throws IOException {
        List<String> repositories = List.of("model:lab/same", "dataset:lab/same", "model:org/same");
        Stream<String> script = Stream.of("src/test/resources/hub_differences.py", hub.url());

        String output = run(
                release,
                home,
                "python",
                Stream.concat(script, repositories.stream()).toArray(String[]::new));

        for (String repository : repositories) {
            assertThat(output.lines()
                            .filter(line -> line.startsWith(repository))
                            .map(line -> line.split(" ", 3)[1]))
                    .as(output)
                    .isEqualTo(DIFFERENCES);
        }
        assertThat(Fileswarm.CHECKOUT.resolve("docs/reference/hugging-face.md"))
                .content()
                .contains(DIFFERENCES.stream()
                        .map(name -> "`" + name.substring(name.indexOf('.') + 1) + "`")
                        .toList());
    }

    private static boolean isInstalled(String release) {
        return Files.exists(CLIENTS.resolve(release).resolve("installed"));
    }

    /** Runs a program of a release with none of this machine's settings, and returns its output. */
    private String run(String release, Path home, String program, String... arguments) throws IOException {
        assumeTrue(isInstalled(release), "needs huggingface_hub: run .ci/hub-clients");
        ProcessBuilder builder =
                new ProcessBuilder(CLIENTS.resolve(release + "/bin/" + program).toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "HF_ENDPOINT",
                        endpoint,
                        "HF_TOKEN",
                        token,
                        "HF_HUB_DISABLE_PROGRESS_BARS",
                        "1",
                        "HF_HUB_DISABLE_TELEMETRY",
                        "1",
                        "HF_HUB_DISABLE_UPDATE_CHECK",
                        "1"));
        try (Running client = new Running(builder.redirectErrorStream(true).start(), program)) {
            int status = client.awaitExit();
            assertThat(status).as(client.output()).isZero();
            return client.output();
        }
    }
}
