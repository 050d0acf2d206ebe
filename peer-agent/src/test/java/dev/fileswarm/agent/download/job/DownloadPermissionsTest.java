package dev.fileswarm.agent.download.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.ProviderAndAgent;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The permissions of downloads follow the command, and not the agent that writes them. */
@Tag("slow")
@Tag("downloads")
class DownloadPermissionsTest extends ProviderAndAgent {
    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @ParameterizedTest
    @CsvSource({"077, rw-------", "027, rw-r-----", "002, rw-rw-r--"})
    void a_new_file_follows_the_umask_of_the_request(String umask, String expected) throws Exception {
        provider = open("provider");

        agent.fetch(wanted.withUmask(new Umask(Integer.parseInt(umask, 8))), NOBODY);

        assertThat(permissions(wanted.target())).isEqualTo(expected);
    }

    @Test
    void partial_data_is_private_too_and_the_umask_survives_a_restart() throws Exception {
        agent.downloads().begin(wanted.withUmask(new Umask(0077)));
        assertThat(permissions(into.resolve(".film.mkv." + wanted.contentId().shortForm() + ".part")))
                .isEqualTo("rw-------");

        restart();
        provider = open("provider");
        awaitState(DownloadStatus.FINISHED);

        assertThat(permissions(wanted.target())).isEqualTo("rw-------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rwxrwxr-x", "r--r-----"})
    void a_replaced_file_keeps_its_permissions(String before) throws Exception {
        provider = open("provider");
        Files.setPosixFilePermissions(
                Files.writeString(wanted.target(), "old"), PosixFilePermissions.fromString(before));
        FetchRequest forced =
                new FetchRequest.File(wanted.content(), new FetchTarget(into, "film.mkv", true), FetchOptions.DEFAULT);

        agent.fetch(forced.withUmask(new Umask(0022)), NOBODY);

        assertThat(wanted.target()).hasSameBinaryContentAs(file);
        assertThat(permissions(wanted.target())).isEqualTo(before);
    }
}
