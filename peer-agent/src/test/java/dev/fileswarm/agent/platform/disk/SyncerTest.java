package dev.fileswarm.agent.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.store.DiskSyncs;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnEveryPlatform
class SyncerTest {
    private final Platform platform;
    private final Syncer syncer;

    @TempDir
    Path folder;

    SyncerTest(Platform platform) {
        this.platform = platform;
        this.syncer = Syncer.of(platform);
    }

    @Test
    @Needs(Ability.CHANNEL_SYNCS)
    void a_file_and_a_folder_are_forced() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "text");

        DiskSyncs syncs = DiskSyncs.during(folder, () -> {
            syncer.syncFile(file);
            syncer.syncFolder(folder);
        });

        assertThat(syncs.paths()).containsExactly(file, folder);
    }

    @Test
    @Needs(Ability.CHANNEL_SYNCS)
    void an_interrupt_does_not_end_a_sync_and_stays_set() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "text");

        DiskSyncs syncs = DiskSyncs.during(folder, () -> {
            Thread.currentThread().interrupt();
            syncer.syncFile(file);
            assertThat(Thread.interrupted()).isTrue();
        });

        assertThat(syncs.paths()).containsExactly(file);
    }

    @Test
    void a_missing_file_and_a_link_are_errors() throws IOException {
        Path missing = folder.resolve("missing");
        Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createFile(folder.resolve("file")));

        assertThatThrownBy(() -> syncer.syncFile(missing)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> syncer.newBatch().addFile(missing)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> syncer.syncFile(link)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> syncer.newBatch().addFile(link)).isInstanceOf(IOException.class);
    }

    @Test
    @Needs(Ability.CHANNEL_SYNCS)
    void a_batch_forces_each_file_on_linux_and_otherwise_only_one() throws Exception {
        DiskSyncs syncs = DiskSyncs.during(folder, () -> {
            Syncer.Batch batch = syncer.newBatch();
            for (int number = 0; number < 20; number++)
                batch.addFile(Files.writeString(folder.resolve("f" + number), "text"));
            batch.finish();
        });

        assertThat(syncs.paths()).hasSize(platform == Platform.LINUX ? 20 : 1);
    }

    @Test
    void only_a_platform_that_can_sync_a_file_system_claims_to() {
        assertThat(syncer.syncFileSystem(folder)).isEqualTo(platform.has(Ability.WRITEBACK_CONTROL));
        assertThat(syncer.syncFileSystem(folder.resolve("missing"))).isFalse();
        assertThat(syncer.isFileSystemSyncProof(folder.resolve("missing"))).isFalse();
    }

    @Test
    void writeback_keeps_the_data_and_ignores_a_missing_file() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");

        for (Path path : List.of(file, folder.resolve("missing"))) {
            syncer.startWriteback(path, 0, 4);
            syncer.awaitWriteback(path, 0, 4);
        }

        assertThat(file).hasContent("text");
    }
}
