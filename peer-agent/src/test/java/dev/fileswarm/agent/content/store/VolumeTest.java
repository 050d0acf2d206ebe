package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeTest {
    @TempDir
    Path folder;

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void a_unix_volume_takes_any_name_and_keeps_no_test_file() throws IOException {
        Volume volume = new Volume(folder);

        volume.requireName("12:30 <what?>.txt");
        volume.requireSymbolicLinks("latest");
        volume.requireFileSize("big.iso", 5L << 30);

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void fat32_ends_one_byte_below_4_gib() throws IOException {
        new Volume(folder).requireFileSize("big.iso", (4L << 30) - 1, "vfat");

        assertThatThrownBy(() -> new Volume(folder).requireFileSize("big.iso", 4L << 30, "vfat"))
                .hasMessageContainingAll("big.iso", "FAT32", "smaller than 4 GiB");
    }
}
