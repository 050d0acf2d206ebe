package dev.fileswarm.agent.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.DiskSyncs;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Needs(Ability.FILE_MODES)
class PosixBatchTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"apfs, 1", "hfs, 1", "exfat, 10", "smbfs, 10"})
    void folders_are_forced_one_by_one_unless_one_commits_the_whole_volume(String type, int forces) throws Exception {
        Syncer.Batch batch = new PosixBatch(Syncer.of(Platform.POSIX), _ -> type);

        DiskSyncs syncs = DiskSyncs.during(folder, () -> {
            for (int number = 0; number < 10; number++)
                batch.addFolder(Files.createDirectory(folder.resolve("d" + number)));
            batch.finish();
        });

        assertThat(syncs.paths()).hasSize(forces);
    }

    /** A force covers only what has reached the drive before it. */
    @Test
    void nothing_is_forced_before_the_end() throws Exception {
        Syncer.Batch batch = new PosixBatch(Syncer.of(Platform.POSIX), _ -> "apfs");
        Path file = Files.writeString(folder.resolve("file"), "text");

        DiskSyncs early = DiskSyncs.during(folder, () -> {
            batch.addFile(file);
            batch.addFolder(folder);
        });

        assertThat(early.paths()).isEmpty();
        assertThat(DiskSyncs.during(folder, batch::finish).paths()).containsExactly(file, folder);
    }
}
