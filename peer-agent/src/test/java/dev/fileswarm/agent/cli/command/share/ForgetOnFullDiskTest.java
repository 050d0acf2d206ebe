package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running agent reports a full disk as such, also from a call that does not expect one. */
@NullMarked
@Tag("slow")
@Tag("history")
class ForgetOnFullDiskTest extends TwoWritersFixture {
    @Test
    void erasing_a_version_on_a_full_disk_fails_with_disk_full() throws Exception {
        Files.writeString(annas.resolve("added"), "added");
        ok(push(anna, annas));
        Path history = anna.home().resolve("store/history");
        Path disk = Files.createDirectory(folder.resolve("disk"));

        try (SmallDisk _ = SmallDisk.mount(disk, 256);
                SmallDisk _ = SmallDisk.bind(copy(history, disk.resolve("history")), history)) {
            SmallDisk.fill(disk.resolve("ballast"));

            assertThat(failed(anna.run("withdraw", "--forget", artifact + ":v1", "--json")))
                    .contains("\"disk-full\"", "free some space");
        }
    }
}
