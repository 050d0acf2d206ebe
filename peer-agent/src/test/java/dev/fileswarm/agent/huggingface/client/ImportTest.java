package dev.fileswarm.agent.huggingface.client;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.bucket.imports.ImportFolder;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code fileswarm import} from a stand-in for the hub. Each test has its own repository. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("hub")
class ImportTest {
    private static final Map<String, String> FILES =
            Map.of("config.json", "{}", "model.bin", "weights", "onnx/model.bin", "other weights");

    @AutoClose
    private StandInHub hub;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private int count;
    private String repository;
    private String artifact;
    private String commit;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        hub = new StandInHub();
        homes = new AgentHomes(folder);
        anna = homes.online("anna").with("HF_ENDPOINT", hub.url());
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @BeforeEach
    void addRepository() {
        repository = "Org/model" + count;
        artifact = "anna/models--org--model" + count++;
        commit = hub.commit(repository, "main", FILES);
        hub.info.clear();
    }

    private CommandLineRunner.Ran run(String revision, String... options) {
        List<String> arguments = new ArrayList<>(List.of("import", "hf://" + repository + revision));
        arguments.addAll(List.of(options));
        return anna.run(arguments.toArray(String[]::new));
    }

    private JsonNode imported(String revision, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.add("--json");
        var ran = run(revision, all.toArray(String[]::new));
        assertThat(ran.status()).as(ran.err()).isZero();
        return new JsonMapper().readTree(ran.out().lines().toList().getLast());
    }

    private Map<Long, Path> snapshots() throws IOException {
        return StoredTrees.snapshots(anna.home().resolve("store"), ArtifactId.parse(artifact));
    }

    private Path downloadFolder() {
        return anna.home().resolve("imports").resolve(artifact.substring("anna/".length()));
    }

    @Test
    void an_import_is_an_artifact_that_others_get_and_that_rm_frees(@TempDir Path target) throws IOException {
        var ran = run("");
        succeed(homes.online("ben"), "get", artifact, "--into", target.toString(), "-o", "got");

        assertThat(ran.out()).contains("imported " + artifact + ":v1  3 files", commit, "--trust anna");
        assertThat(ran.err()).isEmpty();
        FILES.forEach((path, text) -> assertThat(target.resolve("got/" + path)).hasContent(text));
        assertThat(target.resolve("got/" + OmittedFiles.PATH)).doesNotExist();
        assertThat(downloadFolder()).doesNotExist();

        Path snapshot = snapshots().get(1L);
        succeed(anna, "rm", artifact);
        assertThat(snapshot).doesNotExist();
    }

    @Test
    void a_misspelt_pattern_stops_the_import_before_its_download() {
        assertThat(run("", "--exclude", "modle.bin").err())
                .contains("matches nothing", "\"model.bin\"", "--allow name");
        assertThat(run("", "--include", "*.bin", "--include", "confg.json").err())
                .contains("matches nothing", "\"config.json\"");
        assertThat(anna.run("versions", artifact).status()).isNotZero();

        imported("", "--exclude", "README.md", "--exclude", "onnx/", "--exclude", "config.jsonl");
        imported("", "--exclude", "modle.bin", "--allow", "name");
    }

    @Test
    void a_commit_that_was_rolled_back_is_imported_again_only_on_request() {
        imported("");
        hub.commit(repository, "main", Map.of("config.json", "[]", "model.bin", "broken"));
        imported("");
        succeed(anna, "rollback", artifact);

        assertThat(run("").err()).contains(artifact + ":v2", "--allow rollback");
        imported("", "--allow", "rollback");
    }

    @Test
    void a_second_import_of_a_commit_only_moves_the_tag() {
        imported("@" + commit);

        JsonNode again = imported("");

        assertThat(again.path("created").booleanValue()).isFalse();
        assertThat(again.path("bytesDownloaded").longValue()).isZero();
        assertThat(anna.run("versions", artifact).out())
                .contains("latest", commit)
                .doesNotContain("v2");
    }

    @Test
    void a_new_commit_downloads_what_changed_and_the_old_one_stays() throws IOException {
        imported("");
        hub.commit(repository, "main", Map.of("config.json", "[]", "model.bin", "weights"));

        assertThat(imported("").path("bytesDownloaded").longValue()).isEqualTo(2);

        assertThat(snapshots().get(1L).resolve("config.json")).hasContent("{}");
        assertThat(snapshots().get(2L).resolve("config.json")).hasContent("[]");
        assertThat(snapshots().get(2L).resolve("model.bin")).hasContent("weights");
    }

    @Test
    void the_same_files_under_another_commit_are_another_version() {
        JsonNode first = imported("");
        String next = hub.commit(repository, "main", FILES);

        JsonNode second = imported("");

        assertThat(second.path("tree")).isEqualTo(first.path("tree"));
        assertThat(second.path("reference").stringValue()).endsWith(":v2");
        assertThat(second.path("commit").stringValue()).isEqualTo(next);
    }

    @Test
    void partial_imports_of_a_commit_add_up_and_take_over_the_tags() throws IOException {
        assertThat(imported("", "--include", "*.json").path("omitted").intValue())
                .isEqualTo(2);

        JsonNode larger = imported("@" + commit, "--include", "*.bin", "--exclude", "onnx");

        assertThat(larger.path("files").intValue()).isEqualTo(2);
        assertThat(larger.path("bytesDownloaded").longValue()).isEqualTo("weights".length());
        assertThat(snapshots().get(2L).resolve(OmittedFiles.PATH))
                .content()
                .contains("onnx/model.bin")
                .doesNotContain("config");
        succeed(anna, "rm", artifact + ":v1"); // refused if it still had a tag
    }

    @Test
    void a_failed_import_publishes_nothing_and_the_next_one_resumes() throws IOException {
        commit = hub.commit(repository, "main", Map.of("model.bin", "weights"));
        hub.script(commit + "/model.bin", StandInHub.body("weig"), StandInHub.status(403));

        assertThat(run("").err()).contains("no access to \"model.bin\"");
        assertThat(anna.run("versions", artifact).status()).isNotZero();

        assertThat(imported("").path("bytesDownloaded").longValue()).isEqualTo(3);
        assertThat(snapshots().get(1L).resolve("model.bin")).hasContent("weights");
    }

    @Test
    void no_file_is_left_out_silently() throws IOException {
        hub.commit(repository, "main", Map.of(".fileswarmignore", "*.json", "a.json", "{}", ".hg/store", "x"));

        assertThat(run("").err()).contains(".hg/store", "--exclude");

        assertThat(imported("", "--exclude", ".hg").path("bytesDownloaded").longValue())
                .isZero();
        assertThat(anna.run("ls", artifact).out()).contains("a.json");
        assertThat(snapshots().get(1L).resolve(".hg")).doesNotExist();
    }

    @Test
    void gated_and_private_repositories_are_refused_and_a_renamed_one_is_pointed_out() {
        hub.info.put("gated", "manual");
        assertThat(run("", "--quiet").err())
                .contains("nothing was imported", "is gated", "--readers", "--allow private");

        hub.info.putAll(Map.of("private", true, "id", "new/name"));
        assertThat(run("", "--json").err()).contains("private-files", "is private");
        assertThat(run("", "--allow", "private").err()).contains("now calls this repository new/name");
    }

    @Test
    void data_sets_and_names_without_an_organization_have_their_own_artifacts() {
        hub.commit("datasets/squad", "refs/convert/parquet", FILES);
        hub.commit("squad", "main", FILES);

        assertThat(anna.run("import", "hf://datasets/squad@refs/convert/parquet")
                        .out())
                .contains("anna/datasets--squad:v1");
        assertThat(anna.run("import", "hf://squad").out()).contains("anna/models--squad:v1");
    }

    @Test
    void a_missing_shard_is_refused_until_it_is_allowed() {
        hub.commit(repository, "main", Map.of("model-00001-of-00002.bin", "weights"));

        var refused = run("");
        assertThat(refused.err())
                .containsOnlyOnce("missing: model-00002-of-00002.bin")
                .contains("nothing was imported");
        assertThat(refused.status()).isOne();

        assertThat(run("", "--allow", "model-00002-of-00002.bin").status()).isZero();
        assertThat(run("", "--strict").status()).isZero();
    }

    @Test
    void mistakes_are_explained() throws Exception {
        assertThat(run("", "--include", "*.gguf").err()).contains("matches the patterns");
        assertThat(run("@missing").err()).contains("cannot find hf://" + repository + "@missing");
        assertThat(anna.run("import", repository).err()).contains("does not start with hf://");
        hub.point(repository, "a".repeat(40), commit);
        assertThat(run("@" + "a".repeat(40)).err()).contains("another commit");
        try (var _ = ImportFolder.lock(
                anna.home().resolve("imports"),
                HubSource.parse("hf://" + repository).repository().artifactName(),
                null)) {
            assertThat(run("").err()).contains("another import");
        }
        assertThat(downloadFolder()).doesNotExist();
    }
}
