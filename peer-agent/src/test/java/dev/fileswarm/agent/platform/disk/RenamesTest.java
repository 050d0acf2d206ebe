package dev.fileswarm.agent.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rename to a free name destroys nothing, whatever the user does at that instant. */
@OnEveryPlatform
class RenamesTest {
    private static final int RACES = 2_000;

    private final Disk disk;

    @TempDir
    Path folder;

    RenamesTest(Platform platform) {
        this.disk = Disk.of(platform);
    }

    @Test
    void files_and_folders_take_only_free_names() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");
        Path inner = Files.createDirectory(folder.resolve("inner"));
        Path taken = Files.writeString(folder.resolve("taken"), "other");
        for (Path source : List.of(file, inner)) {
            assertThatThrownBy(() -> disk.renameToFreeName(source, taken))
                    .isInstanceOf(FileAlreadyExistsException.class);
            disk.renameToFreeName(source, source.resolveSibling(source.getFileName() + "2"));
        }

        assertThatThrownBy(() -> disk.renameToFreeName(file, inner)).isInstanceOf(NoSuchFileException.class);
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("file2", "inner2", "taken");
        assertThat(taken).hasContent("other");
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void a_link_is_not_followed() throws IOException {
        Files.writeString(folder.resolve("file"), "text");

        disk.renameToFreeName(Files.createSymbolicLink(folder.resolve("link"), Path.of("file")), folder.resolve("new"));

        assertThat(folder.resolve("new")).isSymbolicLink();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("file", "new");
    }

    @Test
    void a_file_that_is_created_at_the_target_meanwhile_stays() throws Exception {
        Path from = folder.resolve("from");
        Path to = folder.resolve("to");
        race(from, to, () -> to.toFile().createNewFile());
    }

    @Test
    @Needs(Ability.REPLACING_OPEN_FILES)
    void a_file_that_is_saved_at_the_source_meanwhile_stays() throws Exception {
        Path from = folder.resolve("from");
        race(
                from,
                folder.resolve("to"),
                () -> Files.createFile(folder.resolve("draft")).toFile().renameTo(from.toFile()));
    }

    /** The user's file is the empty one. The rename starts a little later in each round, so that some rounds meet any gap. */
    private void race(Path from, Path to, Callable<Boolean> user) throws Exception {
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < RACES; round++) {
                Files.writeString(from, "moved");
                Future<Boolean> isWritten = thread.submit(user);
                for (int spins = round; spins > 0; spins--) Thread.onSpinWait();
                try {
                    disk.renameToFreeName(from, to);
                } catch (FileAlreadyExistsException e) {
                    assertThat(from).hasContent("moved");
                }
                if (isWritten.get())
                    assertThat(List.of(from.toFile(), to.toFile()))
                            .anyMatch(file -> file.exists() && file.length() == 0);
                Files.deleteIfExists(from);
                Files.deleteIfExists(to);
            }
        }
        assertThat(folder).isEmptyDirectory();
    }
}
