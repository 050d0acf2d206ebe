package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;

/** Today's agent continues in the folders that a release pushed, downloaded and subscribed to. See tests/compatibility/folders.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.SIXTH)
@Needs(Ability.FILE_MODES)
class ReleasedFoldersTest {
    private static final int CHUNK_BYTES = 256 * 1024;

    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "uma", "vic", "wes", "xena", "yuri", "zoe");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void folders_pushed_in_place_are_not_read_again_and_make_no_version() {
        cluster.startAgent("uma");

        List<JsonNode> book = cluster.run("uma", "push", "book", "--exclude", "scratch");
        List<JsonNode> diary = cluster.run("uma", "push", "private", "diary");

        assertThat(fields(book, "result", "reference", "created", "bytesRead")).containsExactly("uma/book:v2 false 0");
        assertThat(fields(diary, "result", "reference", "created", "bytesRead"))
                .containsExactly("uma/diary:v1 false 0");
    }

    /** Each check has a machine of its own, and the publisher is the only source. */
    @Test
    void downloads_and_a_subscription_are_updated() throws IOException {
        cluster.startAgent("uma");

        assertUpdatesAWholeDownloadAndKeepsAnAddedFile();
        assertUpdatesAndCompletesAPartialDownload();
        assertUpdatesADownloadPartByPart();
        assertRunsTheStoredStartupCheck();
    }

    private void assertUpdatesAWholeDownloadAndKeepsAnAddedFile() throws IOException {
        Path text = folder.resolve("vic/book/text");
        Files.writeString(text.resolve("added"), "by vic");

        cluster.run("vic", "get", "uma/book", "--give-up-after", "30");

        assertThat(text.toFile().list()).containsExactlyInAnyOrder("added", "chapter", "only-in-v2");
        assertThat(text.resolve("chapter")).hasContent("text/chapter 2");
    }

    private void assertUpdatesAndCompletesAPartialDownload() {
        Path book = folder.resolve("wes/book");

        cluster.run("wes", "get", "uma/book", "--include", "images", "--give-up-after", "30");

        assertThat(book.toFile().list()).containsExactly("images");
        assertThat(book.resolve("images/list")).hasContent("images/list 2");

        cluster.run("wes", "get", "uma/book", "--give-up-after", "30");

        cluster.run("wes", "verify", "book", "uma/book:v2");
    }

    private void assertUpdatesADownloadPartByPart() {
        for (String part : List.of("images", "text"))
            cluster.run("xena", "get", "uma/book", "--include", part, "--give-up-after", "30");

        assertThat(folder.resolve("xena/book/text").toFile().list()).containsExactlyInAnyOrder("chapter", "only-in-v2");
        assertThat(folder.resolve("xena/book/images/list")).hasContent("images/list 2");
    }

    private void assertRunsTheStoredStartupCheck() {
        cluster.assign(release.responseTo("zoe", "/api/v1/assignments"));

        cluster.startAgent("zoe");

        awaitCommand()
                .until(() -> fields(cluster.run("zoe", "subscriptions"), "subscription", "state", "liveVersion")
                        .contains("live 2"));
        assertThat(folder.resolve("zoe/srv/startup-checks")).content().endsWith("v2\n");
    }

    @Test
    void edits_are_kept_in_downloaded_and_pushed_folders() throws IOException {
        cluster.startAgent("uma");

        assertAnEditStopsTheUpdate();
        assertPushedFoldersBecomeWorkingCopies();
    }

    private void assertAnEditStopsTheUpdate() throws IOException {
        Path title = Files.writeString(folder.resolve("vic/book/title"), "by vic");

        var refused = cluster.commandLine("vic").run("get", "uma/book", "--give-up-after", "30");

        assertThat(refused.status()).isNotZero();
        assertThat(refused.err()).contains("title").doesNotContain("chapter");
        assertThat(title).hasContent("by vic");
        assertThat(folder.resolve("vic/book/text/chapter")).hasContent("text/chapter 1");
    }

    private void assertPushedFoldersBecomeWorkingCopies() throws IOException {
        Files.delete(folder.resolve("uma/book/title"));
        cluster.run("uma", "withdraw", "uma/diary");

        assertThat(cluster.commandLine("uma")
                        .run("get", "uma/book", "--give-up-after", "30")
                        .err())
                .contains("kept your deletion of \"title\"");
        assertThat(cluster.commandLine("uma").run("push", "private").err())
                .contains("nothing was pushed", "private uma/diary");
    }

    @Test
    void downloads_of_an_earlier_version_are_completed_from_another_download() {
        cluster.startAgent("vic");

        assertCompletesADownloadInTwoParts();
        assertAnUnfinishedDownloadFetchesOnlyWhatIsMissing();
    }

    private void assertCompletesADownloadInTwoParts() {
        cluster.run("xena", "get", "uma/book:v1", "--give-up-after", "30");

        cluster.run("xena", "verify", "book", "uma/book:v1");
    }

    private void assertAnUnfinishedDownloadFetchesOnlyWhatIsMissing() {
        cluster.startAgent("yuri");
        cluster.awaitDownloads("yuri");

        JsonNode download = cluster.run("yuri", "downloads").getFirst();
        assertThat(download.requiredAt("/report/bytes").asInt()).isBetween(1, CHUNK_BYTES - 1);
        cluster.run("yuri", "verify", "book", "uma/book:v1");
    }
}
