package dev.fileswarm.agent.swarm.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderScanTest {
    @TempDir
    private Path folder;

    @Test
    void files_are_found_below_but_not_through_links_nor_behind_dots() throws Exception {
        Path real = Files.createDirectory(folder.toRealPath().resolve(".real"));
        Path deep = Files.createDirectories(real.resolve("a/b"));
        Path one = Files.createFile(real.resolve("one"));
        Path two = Files.createFile(deep.resolve("two"));
        Files.createFile(deep.resolve(".hidden"));
        Files.createFile(Files.createDirectory(real.resolve(".git")).resolve("config"));
        Files.createSymbolicLink(real.resolve("link"), one);
        Files.createSymbolicLink(real.resolve("way"), deep);

        assertThat(FolderScan.files(real)).containsExactly(two, one);
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void the_folder_itself_may_be_named_by_a_link() throws Exception {
        Path real = Files.createDirectory(folder.resolve("real"));
        Path file = Files.createFile(real.resolve("file"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), real);

        assertThat(FolderScan.files(link)).containsExactly(file.toRealPath());
    }

    @Test
    void what_belongs_to_a_home_or_to_a_tracker_is_left_out_and_what_else_lies_there_is_not() throws Exception {
        Path root = folder.toRealPath();
        Path home = Files.createDirectory(root.resolve("anna"));
        for (String own : List.of("key", "config.toml", "session.json")) Files.createFile(home.resolve(own));
        Files.createFile(Files.createDirectory(home.resolve("store")).resolve("catalogue.mv"));
        Path fetched = Files.createFile(home.resolve("big.iso"));
        Path tracker = Files.createDirectory(root.resolve("tracker"));
        Files.createFile(tracker.resolve("operator-token"));
        Files.createFile(Files.createDirectory(tracker.resolve("store")).resolve("store.journal"));
        Path ones = Files.createFile(Files.createDirectory(root.resolve("zoo")).resolve("config.toml"));

        assertThat(FolderScan.files(root)).containsExactly(fetched, ones);
    }
}
