package dev.fileswarm.agent.swarm.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import io.methvin.watcher.PathUtils;
import io.methvin.watcher.hashing.FileHasher;
import io.methvin.watcher.visitor.FileTreeVisitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On macOS, the library finds changes by comparing two listings. This test makes its calls, which run on any system. */
class FsEventsListingTest {
    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void both_listings_have_the_files_and_links_that_are_not_left_out(@TempDir Path folder) throws IOException {
        Path sub = Files.createDirectory(folder.resolve("sub"));
        Path file = Files.createFile(sub.resolve("file"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), sub);
        Files.createFile(sub.resolve(".hidden"));
        Files.createFile(Files.createDirectory(folder.resolve(".git")).resolve("index"));
        FileTreeVisitor visitor = FolderEvents.visitor(path -> FolderScan.isHidden(folder, path));
        List<Path> all = List.of(folder, sub, file, link);

        assertThat(PathUtils.createHashCodeMap(folder, FileHasher.LAST_MODIFIED_TIME, visitor)
                        .keySet())
                .as("at the start, which decides whose deletion is reported")
                .containsExactlyInAnyOrderElementsOf(all);
        assertThat(PathUtils.recursiveListFiles(visitor, folder))
                .as("after events were merged into one for the folder")
                .containsExactlyInAnyOrderElementsOf(all);
    }
}
