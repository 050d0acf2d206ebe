package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Today's agent follows the change of keys that a release signed, and keeps to one that it followed. See tests/compatibility/models.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.FIFTH)
@Needs(Ability.FILE_MODES)
class ReleasedSuccessionTest {
    private static final String SUCCESSIONS = "/api/v1/peers/rita/successions";

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "rita", "sam", "tess");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void a_pin_of_the_former_key_moves_and_the_versions_of_both_keys_verify() {
        JsonNode succession = release.response(SUCCESSIONS).requiredAt("/items/0");
        Path pins = folder.resolve("tess/home/known-peers");
        assertThat(pins).content().contains("rita " + join(succession, "formerKey"));
        cluster.startAgent("sam");

        assertGets("tess", 3);
        assertGets("tess", 1);

        assertThat(pins)
                .content()
                .contains("rita " + join(succession, "newKey"))
                .doesNotContain(join(succession, "formerKey"));
    }

    /** tess learns of the limits now, and sam has stored them. */
    @ParameterizedTest
    @ValueSource(strings = {"tess", "sam"})
    void a_version_of_the_former_key_beyond_the_limits_is_refused(String peer) {
        String newKey = join(release.response(SUCCESSIONS).requiredAt("/items/0"), "newKey");

        assertRefuses(peer, disownedVersion().put("ownerKey", newKey), "not-a-writer");
    }

    @Test
    void a_tracker_that_has_lost_the_change_does_not_bring_the_former_key_back() {
        cluster.answer(SUCCESSIONS, JsonMapper.shared().valueToTree(Map.of("items", List.of())));

        assertRefuses("sam", disownedVersion(), "key-changed");
    }

    private void assertGets(String peer, int version) {
        cluster.run(peer, "get", "rita/journal:v" + version, "-o", "v" + version, "--give-up-after", "30");
        assertThat(folder.resolve(peer + "/v" + version + "/entry")).hasContent("journal " + version);
    }

    /** As the tracker showed it before the change. */
    private ObjectNode disownedVersion() {
        return (ObjectNode) JsonMapper.shared().readTree(release.peerFile("rita/former/v2.json"));
    }

    private void assertRefuses(String peer, JsonNode version, String code) {
        cluster.answer("/api/v1/artifacts/rita/journal/versions/2", version);

        CommandLineRunner.Ran ran =
                cluster.commandLine(peer).run("get", "rita/journal:v2", "-o", "v2", "--give-up-after", "2", "--json");

        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains(code);
        assertThat(folder.resolve(peer).resolve("v2")).doesNotExist();
    }
}
