package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.scan.FolderFingerprint;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finder and Explorer write their own files into the folders that a user opens. */
@Tag("slow")
@Tag("watches")
class DesktopFilesTest extends WatchFixture {
    private static final List<String> NAMES = List.of(".DS_Store", "._b.txt", "Thumbs.db", "desktop.ini");

    @Test
    void a_watch_leaves_out_new_ones_unless_the_ignore_file_takes_them() throws Exception {
        write(".DS_Store", "view");
        write(".fileswarmignore", "!/desktop.ini\n");
        write("desktop.ini", "wanted");
        write("._folder/c.txt", "a folder is no such file");
        watch(5);
        for (String name : NAMES) write("sub/" + name, "view");
        write("a.txt", "second");
        awaitVersion(2, State.CURRENT);

        Path got = download(DOCS);
        assertThat(got.resolve("a.txt")).hasContent("second");
        assertThat(got.toFile().list())
                .containsExactlyInAnyOrder(".fileswarmignore", "desktop.ini", "._folder", "a.txt", "ballast", "sub");
        assertThat(got.resolve("sub").toFile().list()).containsExactly("b.txt");
    }

    @Test
    void a_plain_push_takes_them_and_a_watch_keeps_those_current() throws Exception {
        for (String name : NAMES) write("sub/" + name, "view");
        agents.push(docs, "docs");
        watch(5);
        write("sub/.DS_Store", "another view");
        awaitVersion(2, State.CURRENT);

        Path got = download(DOCS);
        assertThat(got.resolve("sub").toFile().list()).containsAll(NAMES);
        assertThat(got.resolve("sub/.DS_Store")).hasContent("another view");
    }

    @Test
    void one_that_is_left_out_does_not_look_like_a_change_to_the_next_walk() throws Exception {
        write(".DS_Store", "view");
        watch(5);
        agents.stop("anna");

        WatchRecord record = new WatchStore(agents.home("anna").resolve("store"))
                .load(_ -> {})
                .getFirst();
        assertThat(FolderFingerprint.of(docs, record.settings().scanOptions(), Set.of(), null))
                .isEqualTo(record.last().fingerprint());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void they_keep_no_deleted_folder_alive(boolean becomesFile) throws Exception {
        write("sub/deep/c.txt", "sea");
        write("used/d.txt", "dee");
        Path got = folder.resolve("got");
        agents.agent("ben").fetch(TreeAgents.request(agents.push(docs, "docs").version(), got), NOBODY);
        for (String name : NAMES) Files.writeString(got.resolve("sub/deep/" + name), "view");
        for (String path : List.of("sub/.DS_Store", "used/mine", "used/._mine"))
            Files.writeString(got.resolve(path), "Ben's");
        Folders.deleteRecursively(docs.resolve("sub"));
        Folders.deleteRecursively(docs.resolve("used"));
        if (becomesFile) write("sub", "file");

        agents.agent("ben").fetch(TreeAgents.request(agents.push(docs, "docs").version(), got), NOBODY);

        if (becomesFile) assertThat(got.resolve("sub")).hasContent("file");
        else assertThat(got.resolve("sub")).doesNotExist();
        assertThat(got.resolve("used").toFile().list()).containsExactlyInAnyOrder("mine", "._mine");
    }
}
