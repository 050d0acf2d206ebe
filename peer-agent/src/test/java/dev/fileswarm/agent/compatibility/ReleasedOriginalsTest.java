package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.10.0 has kept originals beside each sync and each partial download. The files were overwritten before the upgrade. */
@Tag("slow")
@Tag("upgrades")
@Needs(Ability.FILE_MODES)
class ReleasedOriginalsTest {
    @TempDir
    Path folder;

    private ReleasedCluster cluster;

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void history_gets_the_original_of_a_synced_file() throws Exception {
        folder = folder.toRealPath();
        cluster = new ReleasedCluster(Release.TENTH_SUPPLEMENT, folder, "cleo");
        cluster.acceptPushes("abe", "desk");
        assertThat(folder.resolve("cleo/desk/draft")).hasContent("draft by cleo");
        ContentId former = new StreamHasher().hash(Files.writeString(folder.resolve("former"), "draft 1\n"));

        cluster.startAgent("cleo");

        awaitCommand().until(() -> Files.exists(folder.resolve("cleo/home/store/history/abe+desk/" + former)));
        cluster.run("cleo", "get", "--history", former.toString().substring(0, 12), "-o", "restored");
        assertThat(folder.resolve("cleo/restored")).hasContent("draft 1");
    }

    @Test
    void the_original_of_a_partial_download_is_restored() throws Exception {
        folder = folder.toRealPath();
        cluster = new ReleasedCluster(Release.TENTH, folder, "dan");
        Files.writeString(folder.resolve("dan/draft"), "oops");

        cluster.run("dan", "get", "--history", "abe/paper:v1/text/draft", "-o", "restored");

        assertThat(folder.resolve("dan/restored")).hasContent("text/draft 1");
    }
}
