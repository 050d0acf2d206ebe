package dev.fileswarm.agent.download.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.DownloadEntry;
import dev.fileswarm.agent.download.file.FileTarget;
import dev.fileswarm.agent.download.partial.UnfinishedFiles;
import dev.fileswarm.agent.swarm.serve.Heard;
import dev.fileswarm.agent.swarm.serve.SharedFiles;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class JobRecoveryTest {
    /** A sparse file of this size takes no disk space, and minutes to hash. */
    private static final ContentId HUGE =
            new ContentId(ContentId.parse("ab".repeat(32) + "-1").root(), ChunkLayout.ofChunkCount(256L << 30, 1));

    @Test
    @Timeout(60)
    void what_nobody_asks_for_is_checked_only_by_an_agent_that_outlives_its_command(@TempDir Path folder)
            throws Exception {
        try (RandomAccessFile sparse = new RandomAccessFile(
                folder.resolve(".huge." + HUGE.shortForm() + ".part").toFile(), "rw")) {
            sparse.setLength(HUGE.sizeBytes());
        }
        Heard heard = new Heard();
        try (Catalogue catalogue = Catalogue.open(folder.resolve("store"));
                SharedFiles files = heard.open(catalogue);
                UnfinishedFiles unfinished = new UnfinishedFiles(heard.library, files)) {
            catalogue.download(
                    new DownloadEntry(HUGE, folder, "huge", DownloadEntry.State.PAUSED),
                    Map.of(),
                    List.of(),
                    /* toDisk= */ true);
            JobTable table = new JobTable(new JobStore(catalogue));
            JobRecovery recovery = new JobRecovery(
                    table, request -> new FileTarget(request, unfinished, null, null, null, null, null));
            table.restore();
            try {
                recovery.servePartialData(); // returns at once

                table.becomeLongLived();
                Thread serving = Thread.startVirtualThread(recovery::servePartialData);

                assertThat(serving.join(Duration.ofSeconds(1))).isFalse();
            } finally {
                table.close();
            }
        }
    }
}
