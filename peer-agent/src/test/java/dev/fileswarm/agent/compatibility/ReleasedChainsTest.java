package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.namesIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;

/** Today's agents continue a release's chain of changes, and keep to the options that it remembered. See tests/compatibility/chains.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.TENTH)
@Needs(Ability.FILE_MODES)
class ReleasedChainsTest {
    private static final String LAB = "mona/lab";
    private static final Instant MODIFIED = Instant.ofEpochSecond(1_600_000_000, 123_456_000);

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "mona", "nils", "olga", "paul");
        for (String name : List.of("lab", "kit")) cluster.acceptPushes("mona", name);
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void a_member_with_a_part_publishes_an_edit_and_neither_fetches_nor_deletes_the_rest() throws IOException {
        Files.writeString(folder.resolve("nils/lab/papers/draft"), "draft by nils");
        cluster.startAgent("mona");

        cluster.startAgent("nils");

        awaitText("mona/lab/papers/draft", "draft by nils");
        awaitLab("nils", "current", 1);
        assertThat(namesIn(folder.resolve("nils/lab"))).containsExactly("papers");
        assertThat(folder.resolve("mona/lab/data/samples")).hasContent("data/raw 1");
        assertThat(folder.resolve("mona/lab/notes")).hasContent("notes 1");
    }

    @Test
    void a_paused_member_stays_paused_and_then_repeats_the_move_and_publishes_its_edit() throws IOException {
        Path lab = folder.resolve("olga/lab").toRealPath();
        Object inode = Files.getAttribute(lab.resolve("data/raw"), "unix:ino");
        cluster.startAgent("mona");
        cluster.startAgent("olga");
        awaitLab("mona", "held", 0);
        assertThat(join(cluster.sync("olga", LAB), "state")).isEqualTo("paused");
        assertThat(lab.resolve("papers/draft")).hasContent("papers/draft 1");

        cluster.run("olga", "resume", lab.toString());

        awaitText("mona/lab/notes", "notes by olga");
        awaitLab("olga", "current", 1);
        assertThat(namesIn(lab)).containsExactlyInAnyOrder("data", "notes", "papers");
        assertThat(namesIn(lab.resolve("data"))).containsExactly("samples");
        assertThat(Files.getAttribute(lab.resolve("data/samples"), "unix:ino")).isEqualTo(inode);
        assertThat(lab.resolve("papers/draft")).hasContent("papers/draft 2");
        assertThat(lab.resolve("papers/outline")).hasContent("papers/outline 1");
    }

    @Test
    void a_secret_stays_back_until_a_push_allows_it() {
        cluster.startAgent("mona");
        assertThat(join(awaitLab("mona", "held", 0), "problem")).contains(".env", "may be secret");

        cluster.run("mona", "push", "lab", LAB, "--allow", ".env");

        awaitLab("mona", "current", 1);
        cluster.run("paul", "get", LAB, "--give-up-after", "30");
        assertThat(folder.resolve("paul/lab/.env")).hasContent("PASSWORD=kept back");
    }

    @Test
    void a_new_member_reads_the_chain_and_gets_the_modification_times() throws IOException {
        cluster.startAgent("mona");
        cluster.startAgent("paul");

        cluster.run("paul", "sync", "joined", LAB, "--wait");

        Path joined = folder.resolve("paul/joined");
        assertThat(namesIn(joined)).containsExactlyInAnyOrder("data", "notes", "papers");
        assertThat(joined.resolve("papers/outline")).hasContent("papers/outline 1");
        assertThat(Files.getLastModifiedTime(joined.resolve("data/samples")).toInstant())
                .isEqualTo(MODIFIED);
    }

    @Test
    void a_download_and_a_subscription_of_an_earlier_change_are_updated() {
        cluster.assign(release.responseTo("paul", "/api/v1/assignments"));
        cluster.startAgent("mona");

        cluster.startAgent("paul");
        cluster.run("paul", "get", LAB, "--give-up-after", "30");

        awaitCommand()
                .until(() -> fields(cluster.run("paul", "subscriptions"), "subscription", "state", "liveVersion")
                        .contains("live " + release.latest(LAB)));
        for (Path copy : List.of(folder.resolve("paul/lab"), folder.resolve("paul/srv/current"))) {
            assertThat(copy.resolve("papers/draft")).hasContent("papers/draft 2");
            assertThat(namesIn(copy.resolve("data"))).containsExactly("samples");
        }
    }

    @Test
    void history_has_the_mistake_that_was_rolled_back_and_follows_the_move() {
        cluster.startAgent("mona");
        awaitLab("mona", "held", 0);

        cluster.run("mona", "get", "--history", LAB + ":v" + (release.latest(LAB) - 1) + "/papers/outline");

        assertThat(folder.resolve("mona/outline")).hasContent("a mistake");
        assertThat(fields(cluster.run("mona", "versions", LAB + "/data/samples"), "revision", "change"))
                .containsExactly("moved", "added");
    }

    @Test
    void a_push_keeps_to_the_allowed_path_and_the_pattern_and_finds_another_secret() throws IOException {
        Path kit = folder.resolve("mona/kit").toRealPath();
        String recordedKit =
                release.read("recording.json").required("peersFolder").asString() + "/mona/kit";
        Files.move(allowedPathsOf(recordedKit), allowedPathsOf(kit.toString()));
        Files.writeString(kit.resolve(".env"), "PASSWORD=changed");
        Files.writeString(kit.resolve("second.log"), "left out too");
        cluster.startAgent("mona");

        cluster.run("mona", "push", "kit");

        cluster.run("paul", "get", "mona/kit:v2", "--give-up-after", "30");
        assertThat(namesIn(folder.resolve("paul/kit"))).containsExactlyInAnyOrder(".env", "tool");
        assertThat(folder.resolve("paul/kit/.env")).hasContent("PASSWORD=changed");

        Files.writeString(kit.resolve("id_rsa"), "another secret");

        var refused = cluster.commandLine("mona").run("push", "kit");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains("nothing was pushed", "id_rsa");
    }

    /** The name of this record is a hash of the folder's path, which has changed since the recording. */
    private Path allowedPathsOf(String kit) {
        UUID name = UUID.nameUUIDFromBytes(("mona/kit:" + kit).getBytes(StandardCharsets.UTF_8));
        return folder.resolve("mona/home/store/allowed/" + name + ".json");
    }

    /** @param added the number of versions since the recording */
    private JsonNode awaitLab(String peer, String state, int added) {
        return cluster.awaitSync(peer, LAB, state, release.latest(LAB) + added);
    }

    private void awaitText(String file, String text) {
        await().untilAsserted(() -> assertThat(folder.resolve(file)).hasContent(text));
    }
}
