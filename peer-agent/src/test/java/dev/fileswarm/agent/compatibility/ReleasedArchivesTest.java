package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.bucket.s3.ServerBucket;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** Today's agent serves the archives that a release wrote, while no other holder is online. See tests/compatibility/archives.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.FOURTH)
@Tag("upgrades")
class ReleasedArchivesTest {
    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "bob", "lucy", "nora", "otto");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void a_folder_archive_serves_its_versions_and_stays_an_archive() throws IOException {
        assertServesEveryVersion("nora");

        assertThat(folder.resolve("nora/archive/ranker").toFile().list())
                .contains("versions")
                .doesNotContain("current");
    }

    @Test
    @Tag("slow")
    void a_bucket_serves_its_versions() throws IOException {
        ServerBucket bucket = ServerBucket.restore(release.fixture("bucket.zip"));
        Path subscriptions = folder.resolve("otto/home/subscriptions.json");
        Files.writeString(subscriptions, Files.readString(subscriptions).replaceAll("s3://[\\w-]+", bucket.url()));
        cluster.export(bucket.environment());

        assertServesEveryVersion("otto");
    }

    private void assertServesEveryVersion(String archive) throws IOException {
        cluster.assign(release.responseTo(archive, "/api/v1/assignments"));
        cluster.startAgent(archive);
        assertThat(fields(cluster.awaitSubscriptions(archive), "subscription", "artifact", "state"))
                .containsExactlyInAnyOrder("lucy/ranker archived", "lucy/ledger archived");

        for (int version = 1; version <= 2; version++) {
            cluster.run("bob", "get", "lucy/ranker:v" + version, "-o", "v" + version, "--give-up-after", "30");
            assertThat(folder.resolve("bob/v" + version + "/config")).hasContent("ranker " + version);
        }

        Files.delete(folder.resolve("lucy/ledger/entries"));
        cluster.run("lucy", "get", "lucy/ledger", "-o", "restored", "--give-up-after", "30");
        assertThat(folder.resolve("lucy/restored/entries")).hasContent("for the archives only");
    }
}
