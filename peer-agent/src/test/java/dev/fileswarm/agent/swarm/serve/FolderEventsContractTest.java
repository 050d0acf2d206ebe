package dev.fileswarm.agent.swarm.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.Wine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The watched folder is below a symbolic link, as {@code /tmp} is on macOS. Events must have the caller's paths, not the real ones. */
@OnEveryPlatform
class FolderEventsContractTest {
    private final List<Path> touched = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final Platform platform;

    @TempDir
    Path top;

    private Path in;
    private FolderEvents events;

    FolderEventsContractTest(Platform platform) {
        this.platform = platform;
    }

    @BeforeEach
    void watch() throws IOException {
        Files.createDirectories(top.resolve("real/in/sub"));
        Path real = top.resolve("real");
        in = (Ability.SYMBOLIC_LINKS.isAvailable() ? Files.createSymbolicLink(top.resolve("link"), real) : real)
                .resolve("in");
        Files.writeString(in.resolve("sub/old"), "text");
        events = FolderEvents.start(platform, in, path -> FolderScan.isHidden(in, path), touched::add, failures::add);
        // FSEvents starts on a thread of its own.
        await().until(() -> touched.contains(Files.writeString(in.resolve("started"), "x")));
    }

    @AfterEach
    void close() throws IOException {
        events.close();
        assertThat(failures).isEmpty();
        assertThat(touched).allMatch(path -> path.startsWith(in));
    }

    private void awaitEvent(String path) {
        await().untilAsserted(() -> assertThat(touched).contains(in.resolve(path)));
    }

    @Test
    void an_edit_is_reported_unless_the_file_is_left_out() throws IOException {
        Wine.skip("reports no changes in the subfolders that a watched folder already has");
        Files.writeString(in.resolve("sub/.hidden"), "text");
        Files.writeString(in.resolve("sub/old"), "edited");

        awaitEvent("sub/old");
        assertThat(touched).doesNotContain(in.resolve("sub/.hidden"));
    }

    @Test
    void the_deletion_of_a_file_that_is_older_than_the_watch_is_reported() throws IOException {
        Wine.skip("reports no changes in the subfolders that a watched folder already has");
        Files.delete(in.resolve("sub/old"));

        awaitEvent("sub/old");
    }

    /** The system has one event for all of them. */
    @Test
    void the_files_of_a_folder_that_is_moved_in_are_reported() throws IOException {
        Files.writeString(Files.createDirectories(top.resolve("out/deep")).resolve("file"), "text");

        Files.move(top.resolve("out"), in.resolve("new"));

        awaitEvent("new/deep/file");
    }
}
