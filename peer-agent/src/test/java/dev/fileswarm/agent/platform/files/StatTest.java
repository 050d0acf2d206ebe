package dev.fileswarm.agent.platform.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatTest {
    @Test
    @Needs(Ability.FILE_MODES)
    void the_jdks_attribute_object_agrees_with_its_public_api(@TempDir Path folder) throws IOException {
        Path file = Files.setLastModifiedTime(
                Files.writeString(folder.resolve("file"), "text"), FileTime.fromMillis(1_234));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);

        assertThat(Stat.isDirect()).isTrue();
        for (Path path : List.of(folder, file, link)) {
            assertThat(Stat.read(path)).isEqualTo(Stat.readByName(path));
            assertThat(Stat.read(path, NOFOLLOW_LINKS)).isEqualTo(Stat.readByName(path, NOFOLLOW_LINKS));
        }
    }
}
