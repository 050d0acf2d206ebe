package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("downloads")
class FoldersTest {
    @Test
    void a_deletion_waits_until_the_file_system_has_released_a_file(@TempDir Path scratch) throws Exception {
        try (FuseVolume volume = FuseVolume.withFixedModes(scratch, "0644")) {
            Path folder = Files.createDirectory(volume.root().resolve("staging"));
            FutureTask<Void> deletion = new FutureTask<>(() -> {
                Folders.deleteRecursively(folder);
                return null;
            });
            try (OutputStream _ = Files.newOutputStream(folder.resolve("block-hashes"))) {
                Thread thread = Thread.ofPlatform().start(deletion);
                await().until(() -> deletion.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
            }

            deletion.get();
            assertThat(folder).doesNotExist();
        }
    }
}
