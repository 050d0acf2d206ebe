package dev.fileswarm.agent.platform.mounts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnEveryPlatform
class MountTableTest {
    private final Platform platform;
    private Path folder;

    MountTableTest(Platform platform) {
        this.platform = platform;
    }

    @BeforeEach
    void resolveFolder(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
    }

    /** Every system has a file system of its own at {@code /dev}. */
    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_mount_point_is_told_from_a_folder_a_link_and_a_missing_path() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("/dev"));
        MountTable mounts = MountTable.of(platform);

        assertThat(mounts.has(Path.of("/dev"))).isTrue();
        assertThat(mounts.above(Path.of("/dev/missing"))).containsExactly("/dev");
        assertThat(mounts.has(folder)).isFalse();
        assertThat(mounts.has(link)).isFalse();
        assertThat(mounts.has(folder.resolve("missing"))).isFalse();
        assertThat(mounts.below(folder)).isEmpty();
    }

    @Test
    void a_disk_is_found_from_above_and_below_until_it_is_unmounted() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("My Disk (2)"));
        try (SmallDisk _ = SmallDisk.mount(disk, 16)) {
            Path inside = Files.createDirectory(disk.resolve("photos"));
            MountTable mounts = MountTable.of(platform);

            assertThat(mounts.has(disk)).isTrue();
            assertThat(mounts.has(inside)).isFalse();
            assertThat(mounts.above(disk)).endsWith(disk.toString());
            assertThat(mounts.above(inside)).isEqualTo(mounts.above(disk));
            assertThat(mounts.below(folder)).containsExactly(disk.toString());
            assertThat(mounts.below(disk)).isEmpty();
        }
        MountTable mounts = MountTable.of(platform);
        assertThat(mounts.has(disk)).isFalse();
        assertThat(mounts.above(disk)).doesNotContain(disk.toString());
        assertThat(mounts.below(folder)).isEmpty();
    }

    @Test
    void a_bind_mount_of_the_same_disk_is_found_if_the_platform_has_a_table() throws Exception {
        Path view = Files.createDirectory(folder.resolve("view"));
        try (SmallDisk _ = SmallDisk.bind(Files.createDirectory(folder.resolve("data")), view)) {
            assertThat(MountTable.of(platform).has(view)).isEqualTo(platform.has(Ability.MOUNT_TABLE));
        }
    }
}
