package dev.fileswarm.agent.download.tree;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ben's copy is on exFAT, which ignores case as a Mac's disk does. */
@Tag("slow")
@Tag("downloads")
class FoldedNamesTest {
    @TempDir
    Path folder;

    private TreeAgents agents;
    private FuseVolume volume;
    private Path annas;
    private Path bens;

    @BeforeEach
    void share() throws Exception {
        agents = new TreeAgents(folder);
        volume = FuseVolume.exfat(folder, 16);
        annas = folder.resolve("paper");
        bens = volume.root().resolve("paper");
        write(annas, "Notes.txt", "first");
        write(annas, "Docs/a.txt", "first");
        update(UnaryOperator.identity());
    }

    @AfterEach
    void stop() throws IOException {
        agents.close();
        if (volume != null) volume.close();
    }

    private static void write(Path root, String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    private static void rename(Path root, String from, String to) throws IOException {
        Files.move(root.resolve(from), root.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    private void update(UnaryOperator<FetchTarget> options) throws Exception {
        ArtifactVersion version = agents.push(PushRequest.of(annas, PushTarget.parse("paper"))
                        .allowed(List.of("collision"))
                        .build())
                .version();
        FetchRequest.Tree plain = TreeAgents.request(version, bens);
        agents.agent("ben")
                .fetch(
                        new FetchRequest.Tree(
                                plain.content(), plain.tree(), options.apply(plain.destination()), plain.options()),
                        NOBODY);
    }

    /** The new spelling sorts after the old one, or before it. */
    @ParameterizedTest
    @CsvSource({"notes.txt, docs", "NOTES.txt, DOCS"})
    void a_file_that_is_renamed_to_another_case_and_edited_is_no_conflict(String file, String docs) throws Exception {
        rename(annas, "Notes.txt", file);
        rename(annas, "Docs", docs);
        write(annas, file, "second");
        write(annas, docs + "/a.txt", "second");

        update(UnaryOperator.identity());

        assertThat(bens.toFile().list()).containsExactlyInAnyOrder(file, docs);
        assertThat(bens.resolve(file)).hasContent("second");
        assertThat(bens.resolve(docs + "/a.txt")).hasContent("second");
    }

    @Test
    void a_renamed_folder_takes_the_users_files_along() throws Exception {
        write(bens, "Docs/mine.txt", "mine");
        rename(annas, "Docs", "docs");

        update(UnaryOperator.identity());

        assertThat(bens.toFile().list()).containsExactlyInAnyOrder("Notes.txt", "docs");
        assertThat(bens.resolve("docs").toFile().list()).containsExactlyInAnyOrder("a.txt", "mine.txt");
    }

    @Test
    void an_edit_of_a_renamed_file_is_one_conflict() throws Exception {
        write(bens, "Notes.txt", "Ben's edit");
        rename(annas, "Notes.txt", "notes.txt");
        assertThat(failureOf(() -> update(UnaryOperator.identity())).code()).isEqualTo("file-exists");

        update(target -> target.keepingBoth("ben"));

        assertThat(bens.toFile().list()).containsExactlyInAnyOrder("Docs", "notes.txt", "Notes (conflict, ben).txt");
        assertThat(bens.resolve("Notes (conflict, ben).txt")).hasContent("Ben's edit");
        assertThat(bens.resolve("notes.txt")).hasContent("first");
    }

    @Test
    void delete_spares_the_files_of_the_version_that_the_disk_spells_differently() throws Exception {
        rename(bens, "Notes.txt", "NOTES.txt");
        rename(bens, "Docs", "DOCS");
        write(bens, "DOCS/extra.txt", "extra");

        update(FetchTarget::deleting);

        assertThat(bens.resolve("Notes.txt")).hasContent("first");
        assertThat(bens.resolve("Docs").toFile().list()).containsExactly("a.txt");
    }

    @Test
    void a_working_copy_is_found_under_another_case_of_its_path() throws Exception {
        write(bens, "Notes.txt", "Ben's edit");
        write(annas, "Docs/a.txt", "second");
        bens = volume.root().resolve("PAPER");

        update(UnaryOperator.identity());

        Path listed = volume.root().resolve("paper"); // FUSE caches each spelling of a path separately
        assertThat(listed.resolve("Notes.txt")).hasContent("Ben's edit");
        assertThat(listed.resolve("Docs/a.txt")).hasContent("second");
    }

    @Test
    void a_real_path_is_spelled_as_the_disk_lists_it() throws Exception {
        Path link =
                Files.createSymbolicLink(folder.resolve("link"), volume.root().resolve("Paper"));
        assertThat(RealPaths.of(link.resolve("DOCS/A.txt")))
                .isEqualTo(bens.toRealPath().resolve("Docs/a.txt"));

        write(annas, "notes.txt", "where case counts");
        for (String name : List.of("notes.txt", "Notes.txt"))
            assertThat(RealPaths.of(annas.resolve(name))).hasFileName(name);
        assertThat(RealPaths.asListed(annas.resolve("NOTES.TXT"))).hasFileName("NOTES.TXT");
    }

    @Test
    void where_case_counts_another_spelling_is_another_file() throws Exception {
        bens = folder.resolve("bens");
        update(UnaryOperator.identity());
        write(bens, "notes.txt", "mine");
        write(bens, "docs/a.txt", "mine");
        rename(annas, "Notes.txt", "notes.txt");
        assertThat(failureOf(() -> update(UnaryOperator.identity())).code()).isEqualTo("file-exists");
        assertThat(bens.resolve("notes.txt")).hasContent("mine");

        update(target -> target.forced().deleting());

        assertThat(bens.toFile().list()).containsExactlyInAnyOrder("notes.txt", "Docs");
    }

    @Test
    void two_names_that_the_disk_would_merge_are_refused_even_if_their_bytes_are_equal() throws Exception {
        write(annas, "notes.txt", "first");
        assertThat(failureOf(() -> update(FetchTarget::forced))).hasMessageContaining("would merge");

        bens = volume.root().resolve("unrecorded");
        write(bens, "Notes.txt", "first");
        write(bens, "Docs/a.txt", "first");
        assertThat(failureOf(() -> update(UnaryOperator.identity()))).hasMessageContaining("would merge");
    }
}
