package dev.fileswarm.agent.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnEveryPlatform
@Needs(Ability.POSIX_PROGRAMS)
class FileInspectorTest {
    private final FileInspector inspector;

    @TempDir
    Path folder;

    private Path file;

    FileInspectorTest(Platform platform) {
        this.inspector = FileInspector.of(platform);
    }

    @BeforeEach
    void createFile() throws IOException {
        file = Files.writeString(folder.resolve("file"), "text");
    }

    private Path linkTo(Path target) throws IOException {
        return Files.createSymbolicLink(folder.resolve("link"), target);
    }

    @Test
    void hard_links_are_counted_and_a_symbolic_link_has_its_own_count() throws IOException {
        assertThat(inspector.linkCount(file)).isEqualTo(1);

        Files.createLink(folder.resolve("second"), file);

        assertThat(inspector.linkCount(file)).isEqualTo(2);
        assertThat(inspector.linkCount(linkTo(file))).isEqualTo(1);
    }

    @Test
    void a_link_is_on_the_disk_of_its_target() throws IOException {
        assertThat(inspector.isSameDisk(folder, file)).isTrue();
        assertThat(inspector.isSameDisk(folder, linkTo(Path.of("/dev")))).isFalse();
        assertThat(inspector.diskOf(file)).isEqualTo(FileStatus.of(file).device());
    }

    @Test
    void a_birth_time_survives_a_rename_and_an_edit() throws IOException {
        FileTime edited = FileTime.from(Instant.now().plus(Duration.ofDays(1)));
        long born = inspector.birthTime(file);
        Path moved = Files.setLastModifiedTime(Files.move(file, folder.resolve("moved")), edited);
        assumeTrue(!edited.equals(Files.getAttribute(moved, "creationTime")), "the file system keeps no birth times");

        assertThat(inspector.birthTime(moved)).isEqualTo(born).isNotEqualTo(FileInspector.UNKNOWN_BIRTH_TIME);
    }

    @Test
    void a_missing_path_is_an_error() {
        Path missing = folder.resolve("missing");

        assertThatThrownBy(() -> inspector.linkCount(missing)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> inspector.diskOf(missing)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> inspector.birthTime(missing)).isInstanceOf(NoSuchFileException.class);
    }
}
