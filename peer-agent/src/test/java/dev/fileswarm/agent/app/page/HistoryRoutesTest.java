package dev.fileswarm.agent.app.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.app.page.HistoryRoutes.ArtifactFile;
import dev.fileswarm.agent.app.page.HistoryRoutes.Copy;
import dev.fileswarm.agent.app.page.HistoryRoutes.Restore;
import dev.fileswarm.agent.app.page.HistoryRoutes.RestoreDeleted;
import dev.fileswarm.agent.app.page.HistoryRoutes.RevisionId;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.history.TextPatch;
import dev.fileswarm.protocol.name.ArtifactId;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Previews, restores and conflicts through the page's routes, between real agents. */
@Tag("slow")
@Tag("history")
class HistoryRoutesTest {
    private static final ArtifactFile NOTES = new ArtifactFile(ArtifactId.parse("anna/docs"), "lab/notes");

    @TempDir
    Path folder;

    private TreeAgents agents;
    private Path source;
    private Path notes;

    @BeforeEach
    void start() throws Exception {
        agents = new TreeAgents(folder);
        source = folder.resolve("source");
        notes = Files.writeString(Files.createDirectories(source.resolve("lab")).resolve("notes"), "first");
        agents.push(source, "docs");
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void a_machine_without_a_copy_previews_small_text() throws Exception {
        Files.write(source.resolve("binary"), new byte[1]);
        Files.write(source.resolve("large"), new byte[TextPatch.MAX_FILE_BYTES + 1]);
        Files.writeString(source.resolve("windows"), "\ufeff5€ü", StandardCharsets.UTF_16LE);
        Files.writeString(source.resolve("latin"), "café", StandardCharsets.ISO_8859_1);
        Files.write(source.resolve("noise"), new byte[] {1, (byte) 0xfc});
        agents.push(source, "docs");
        try (OpenPage page = open("bob")) {
            assertThat(preview(page, "windows").path("data").asString()).isEqualTo("5€ü");
            assertThat(preview(page, "latin").path("data").asString()).isEqualTo("caf\ufffd");
            assertThat(preview(page, "noise").path("kind").asString()).isEqualTo("BINARY");
            assertThat(preview(page, "lab/notes").path("data").asString()).isEqualTo("first");
            assertThat(preview(page, "binary").path("kind").asString()).isEqualTo("BINARY");
            assertThat(preview(page, "large").path("kind").asString()).isEqualTo("TOO_LARGE");
            assertThat(preview(page, "lab").path("code").asString()).isEqualTo("file-not-found");
        }
    }

    @Test
    void the_edit_that_a_restore_overwrites_can_be_restored() throws Exception {
        Files.writeString(notes, "an edit");
        try (OpenPage page = open("anna")) {
            restoreNewest(page, NOTES, source);
            assertThat(notes).hasContent("first");
            restoreNewest(page, NOTES, source);
            assertThat(notes).hasContent("an edit");
        }
    }

    @Test
    void only_the_state_that_the_file_has_is_present() throws Exception {
        try (OpenPage page = open("anna")) {
            String content =
                    page.post("history/revisions", NOTES).at("/0/content").asString();
            var state = new Restore(NOTES, new RevisionId(content, null), source.toString());
            assertThat(page.post("history/present", state).toString()).contains("true");
            Files.writeString(notes, "other");
            assertThat(page.post("history/present", state).toString()).contains("false");
        }
    }

    @Test
    void a_renamed_file_is_not_deleted_but_one_of_two_equal_files_is() throws Exception {
        Files.writeString(source.resolve("twin"), "same");
        Files.writeString(source.resolve("other twin"), "same");
        agents.push(source, "docs");
        Files.move(notes, source.resolve("renamed"));
        Files.delete(source.resolve("twin"));
        agents.push(source, "docs");
        try (OpenPage page = open("anna")) {
            assertThat(page.post("history/deleted", new Copy(NOTES.artifact(), source.toString()))
                            .findValuesAsString("path"))
                    .containsExactly("twin");
        }
    }

    @Test
    void an_artifact_of_one_file_is_restored_in_place() throws Exception {
        Path memo = Files.writeString(folder.resolve("memo.txt"), "pushed");
        agents.push(memo, "memo");
        Files.writeString(memo, "an edit");
        try (OpenPage page = open("anna")) {
            restoreNewest(page, new ArtifactFile(ArtifactId.parse("anna/memo"), "memo.txt"), memo);
            assertThat(memo).hasContent("pushed");
        }
    }

    @Test
    void restored_files_and_their_new_folders_get_their_former_modes() throws Exception {
        Path lab = source.resolve("lab");
        Files.setAttribute(notes, "unix:mode", 0640);
        Files.setAttribute(lab, "unix:mode", 0750);
        agents.push(source, "docs");
        var deleted =
                new RestoreDeleted(new Copy(ArtifactId.parse("anna/docs"), source.toString()), List.of("lab/notes"));
        try (OpenPage page = open("anna")) {
            String content =
                    page.post("history/revisions", NOTES).at("/0/content").asString();
            var state = new Restore(NOTES, new RevisionId(content, null), source.toString());
            Files.writeString(source.resolve("other"), "text");
            for (boolean isDeletionPushed : List.of(false, true)) {
                for (var call : Map.of("history/restore", state, "history/deleted/restore", deleted)
                        .entrySet()) {
                    Folders.deleteRecursively(lab);
                    if (isDeletionPushed) agents.push(source, "docs");
                    page.post(call.getKey(), call.getValue());

                    assertThat(Files.getAttribute(notes, "unix:mode")).isEqualTo(0100640);
                    assertThat(Files.getAttribute(lab, "unix:mode")).isEqualTo(040750);
                }
            }
        }
    }

    @Test
    void a_restore_stays_in_the_working_copy() throws Exception {
        Path home = agents.home("anna");
        Files.move(source.resolve("lab"), folder.resolve("moved"));
        Path link = Files.createSymbolicLink(source.resolve("lab"), home);
        var deleted =
                new RestoreDeleted(new Copy(ArtifactId.parse("anna/docs"), source.toString()), List.of("lab/notes"));
        try (OpenPage page = open("anna")) {
            assertThat(List.of(
                            restoreNewest(page, NOTES, home),
                            restoreNewest(page, NOTES, source),
                            page.post("history/deleted/restore", deleted)))
                    .extracting(failure -> failure.path("code").asString())
                    .containsOnly("not-permitted");

            Files.delete(link);
            restoreNewest(page, NOTES, source);
            assertThat(notes).hasContent("first");
        }
    }

    @Test
    void a_download_that_fails_at_a_conflict_can_keep_both() throws Exception {
        Path into = Files.createDirectory(folder.resolve("into"));
        Path copy = into.resolve("docs");
        var wanted = Map.of("reference", "anna/docs", "paths", List.of(), "folder", into.toString());
        var targets = Map.of("paths", List.of(copy.toString()));
        try (OpenPage page = open("bob")) {
            page.post("downloads/tree", wanted);
            awaitDownload(DownloadStatus.FINISHED);
            byte[] large = new byte[2 << 20];
            new Random(1).nextBytes(large);
            Files.write(notes, large);
            agents.push(source, "docs");
            page.post("limits", Map.of("downBytesPerSecond", 100_000));
            page.post("downloads/tree", wanted);
            page.post("downloads/pause", targets);
            page.post("limits", Map.of("downBytesPerSecond", 0));
            Files.writeString(copy.resolve("lab/notes"), "mine");
            page.post("downloads/resume", targets);
            awaitDownload(DownloadStatus.FAILED);

            assertThat(page.post("downloads/can-keep-both", copy.toString()).asBoolean())
                    .isTrue();
            page.post("downloads/keep-both", copy.toString());
            awaitDownload(DownloadStatus.FINISHED);
            assertThat(copy.resolve("lab/notes")).hasBinaryContent(large);
            assertThat(copy.resolve("lab/notes (conflict, bob)")).hasContent("mine");
        }
    }

    private void awaitDownload(String state) {
        await().untilAsserted(() -> assertThat(agents.agent("bob").downloads().list())
                .extracting(DownloadStatus::state)
                .containsExactly(state));
    }

    private static JsonNode preview(OpenPage page, String path) {
        return page.post("preview", new BrowseRoutes.FileQuery("anna/docs", path));
    }

    private static JsonNode restoreNewest(OpenPage page, ArtifactFile file, Path copy) {
        String content = page.post("history/revisions", file).at("/0/content").asString();
        return page.post("history/restore", new Restore(file, new RevisionId(content, null), copy.toString()));
    }

    private OpenPage open(String name) throws Exception {
        return new OpenPage(agents.agent(name), agents.home(name));
    }
}
