package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A writer pushes private versions and leaves. The only subscriber is then replaced by new homes on its volume. */
@Tag("slow")
@Tag("rollouts")
class ReplacedHomeTest {
    @TempDir
    Path folder;

    @Test
    void a_reader_serves_and_prunes_what_it_finds_as_an_archive_or_a_subscriber() throws IOException {
        try (PrivateCluster cluster = new PrivateCluster(folder)) {
            Fileswarm job = cluster.start("job");
            Fileswarm old = cluster.start("old");
            Fileswarm archive = cluster.start("archive");
            Fileswarm pod = cluster.start("pod");
            Path volume = cluster.network.folder("volume");
            String into = volume.toString();
            cluster.anna.run("readers", "model", "add", "old", "archive").expect(0);
            cluster.anna.run("writers", "model", "add", "job").expect(0);
            old.run("subscribe", "anna/model", "--into", into).expect(0);
            job.run("push", cluster.source("one", "one"), "anna/model", "--wait")
                    .expect(0);
            job.run("push", cluster.source("two", "two"), "anna/model", "--wait")
                    .expect(0);
            cluster.stop("job");
            cluster.stop("old");
            assertThat(volume.resolve(".fileswarm/metadata/v1/record.json"))
                    .content()
                    .contains("\"writers\"", "\"private\"");

            pod.run("subscribe", "anna/model", "--into", into, "--wait", "--timeout", "1")
                    .expect(1);
            assertThat(folder.resolve("pod/store/private-trees")).doesNotExist();
            cluster.anna.run("readers", "model", "add", "pod").expect(0);
            pod.run("subscribe", "anna/model", "--into", into, "--wait").expect(0);
            cluster.get("anna", /* isPatient= */ true, "anna/model:v1").expect(0);
            cluster.stop("anna");
            cluster.stop("pod");

            archive.run("subscribe", "anna/model", "--into", into, "--archive", "--wait")
                    .expect(0);
            await().atMost(Fileswarm.TIMEOUT)
                    .until(() -> archive.run("subscriptions", "--json").out().contains("\"archivedVersions\":[2,1]"));
            archive.run("unsubscribe", into).expect(0);
            archive.run("subscribe", "anna/model", "--into", into, "--keep", "1", "--wait")
                    .expect(0);
            await().atMost(Fileswarm.TIMEOUT).until(() -> !Files.exists(volume.resolve("versions/v1")));
        }
    }
}
