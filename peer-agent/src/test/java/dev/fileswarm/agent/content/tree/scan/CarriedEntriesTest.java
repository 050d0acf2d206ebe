package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder that has lost its executable bits and links, as on Windows, is scanned with its base. */
class CarriedEntriesTest {
    private static final TreeEntry.File SCRIPT = new TreeEntry.File(
            "bin/run", /* isExecutable= */ true, new ContentId(MerkleTree.emptyRoot(), ChunkLayout.standard(0)), 0, 0);
    private static final List<TreeEntry> BASE = List.of(
            new TreeEntry.Link("a", "bin/run"),
            new TreeEntry.Folder("bin"),
            SCRIPT,
            new TreeEntry.Link("bin/start", "run"),
            new TreeEntry.Folder("gone"),
            new TreeEntry.Link("gone/link", "../a"),
            new TreeEntry.Link("ignored", "a"),
            new TreeEntry.Link("replaced", "a"),
            new TreeEntry.Link("z", "a"));

    @Test
    void bits_and_links_stay_unless_their_folder_is_gone_or_their_path_is_taken_or_excluded(@TempDir Path scratch)
            throws Exception {
        Path folder = scratch.resolve("folder");
        Files.createDirectories(folder.resolve("bin"));
        Files.writeString(folder.resolve("bin/run"), "edited");
        Files.writeString(folder.resolve("replaced"), "a file");
        TreeMetadata into = new TreeMetadata(scratch.resolve("metadata"));

        ScanResult scan = TreeScanner.scan(
                folder,
                ScanOptions.DEFAULT.withExcludes(List.of("ignored")).carrying(BASE),
                into,
                null,
                HashProgress.NONE);

        assertThat(scan.summary().lateChanges().count()).isZero();
        try (TreeIndex index = into.openIndex()) {
            assertThat(index.entries())
                    .map(entry -> switch (entry) {
                        case TreeEntry.Folder _ -> entry.path() + "/";
                        case TreeEntry.Link link -> link.path() + " -> " + link.target();
                        case TreeEntry.File file -> file.path() + (file.isExecutable() ? "*" : "");
                    })
                    .containsExactly("a -> bin/run", "bin/", "bin/run*", "bin/start -> run", "replaced", "z -> a");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void an_ignore_file_from_notepad_applies(String encoding, @TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve(ScanOptions.IGNORE_FILE), "\ufeff省く.txt\r\n*.log\r\n", Charset.forName(encoding));

        assertThat(List.of("省く.txt", "a.log", "kept.txt"))
                .filteredOn(name -> ScanOptions.DEFAULT.leavesOut(folder, folder.resolve(name)))
                .containsExactly("省く.txt", "a.log");
    }
}
