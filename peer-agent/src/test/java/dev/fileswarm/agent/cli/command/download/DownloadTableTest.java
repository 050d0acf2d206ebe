package dev.fileswarm.agent.cli.command.download;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.download.DownloadStatus;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How a download stands, in one line. */
class DownloadTableTest {

    private static DownloadStatus download(String state, String problem) {
        return new DownloadStatus(
                "a.bin", "/into", "id", state, 500, 1_000, 0, null, List.of(), null, problem, null, null);
    }

    @Test
    void one_that_is_listed_says_what_goes_on_with_it() {
        assertThat(DownloadTable.line(download(DownloadStatus.FAILED, "nobody is there")))
                .endsWith("failed  nobody is there; \"resume\" retries");
        assertThat(DownloadTable.line(download(DownloadStatus.PARTIAL, null))).contains("\"resume\"");
    }

    @Test
    void one_that_something_was_done_to_is_told_without_what_is_over() {
        DownloadStatus running = new DownloadStatus(
                "a.bin",
                "/into",
                "id",
                DownloadStatus.RUNNING,
                500,
                1_000,
                70,
                7L,
                List.of(),
                "anna",
                null,
                null,
                null);
        assertThat(DownloadTable.standing(running)).isEqualTo("a.bin at 50 % of 1000 B");
        assertThat(DownloadTable.standing(download(DownloadStatus.FAILED, "nobody is there")))
                .isEqualTo("a.bin at 50 % of 1000 B; last error: nobody is there");
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void a_terminal_shows_downloads_of_the_same_name_by_their_paths() {
        assertThat(fileColumn(new CommandLineRunner(Path.of("")).onTerminal()))
                .containsExactly("/one/a.bin", "/two/a.bin", "b.bin");
        assertThat(fileColumn(new CommandLineRunner(Path.of("")))).containsExactly("a.bin", "a.bin", "b.bin");
    }

    private static Stream<String> fileColumn(CommandLineRunner runner) {
        var out = new ByteArrayOutputStream();
        var downloads = List.of(running("/one", "a.bin"), running("/two", "a.bin"), running("/two", "b.bin"));
        DownloadTable.show(Output.of(runner.surroundings(out, out), new GlobalOptions()), downloads, "");
        return out.toString(StandardCharsets.UTF_8).lines().skip(1).map(line -> line.split(" ", 2)[0]);
    }

    private static DownloadStatus running(String folder, String name) {
        return new DownloadStatus(
                name, folder, "id", DownloadStatus.RUNNING, 0, 1, 0, null, List.of(), null, null, null, null);
    }

    @Test
    void a_cancelled_download_that_had_ended_has_no_percentage() {
        DownloadStatus failed = download(DownloadStatus.FAILED, "a conflict");

        assertThat(DownloadTable.cancellation(failed)).isEqualTo("cancelled the failed download of a.bin: a conflict");
        assertThat(DownloadTable.cancellation(download(DownloadStatus.FINISHED, null)))
                .startsWith("removed the finished download");
    }
}
