package dev.fileswarm.agent.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.usage.FolderLock;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On Windows, each of these needs care. */
@OnEveryPlatform
class OpenFileContractTest {
    private final Disk disk;

    @TempDir
    Path folder;

    OpenFileContractTest(Platform platform) {
        this.disk = Disk.of(platform);
    }

    @Test
    void a_file_of_ours_is_renamed_and_deleted_with_its_folder_while_it_is_open() throws IOException {
        Path file = Files.createDirectory(folder.resolve("sub")).resolve("file");
        try (SeekableFile open = disk.open(file, /* isWritable= */ true)) {
            open.write(new byte[] {1, 2, 3});

            disk.delete(Files.move(file, file.resolveSibling("renamed")));
            disk.delete(folder.resolve("sub"));

            byte[] read = new byte[3];
            open.seek(1);
            assertThat(open.read(read, 1, 2)).isEqualTo(2);
            assertThat(open.read(read, 0, 1)).isEqualTo(-1);
            assertThat(read).containsExactly(0, 2, 3);
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void a_file_that_a_scanner_has_open_for_a_moment_is_replaced() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");
        Path next = Files.writeString(folder.resolve("next"), "new");

        try (InputStream scanner = new FileInputStream(file.toFile())) {
            disk.retryWhileOpen(() -> {
                try (scanner) {
                    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
                }
            });
        }

        assertThat(file).hasContent("new");
    }

    @Test
    void a_folder_has_one_exclusive_lock_at_a_time() {
        try (FolderLock first = FolderLock.tryExclusive(folder);
                FolderLock second = FolderLock.tryExclusive(folder)) {
            assertThat(List.of(first.state(), second.state()))
                    .containsExactly(FolderLock.State.HELD, FolderLock.State.BUSY);
        }
        try (FolderLock again = FolderLock.tryExclusive(folder)) {
            assertThat(again.state()).isEqualTo(FolderLock.State.HELD);
        }
    }
}
