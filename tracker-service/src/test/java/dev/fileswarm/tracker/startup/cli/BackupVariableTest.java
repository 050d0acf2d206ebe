package dev.fileswarm.tracker.startup.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The Debian package's service asks for backups through the environment, so that the operator's own option still works. */
class BackupVariableTest {
    @Test
    void the_variable_schedules_backups_unless_it_is_empty_or_the_option_is_given(
            @TempDir Path usual, @TempDir Path own) {
        assertThat(folderOf(usual.toString())).contains(usual);
        assertThat(folderOf(usual.toString(), "--backup-keep=3")).contains(usual);
        assertThat(folderOf(usual.toString(), "--backup-dir=" + own)).contains(own);
        assertThat(folderOf("")).isEmpty();
    }

    @Test
    void the_service_names_a_folder_that_the_package_creates_and_the_sandbox_allows() throws IOException {
        String folder = "/var/backups/fileswarm";

        assertThat(Files.readAllLines(Path.of("../packaging/systemd/fileswarm-tracker.service")))
                .contains("Environment=FILESWARM_BACKUP_DIR=" + folder, "ReadWritePaths=-" + folder);
        assertThat(Path.of("../packaging/deb/postinst"))
                .content()
                .contains("-o fileswarm-tracker -g fileswarm-tracker " + folder);
    }

    private static Optional<Path> folderOf(String variable, String... arguments) {
        return CommandLine.populateCommand(new TrackerCommand(), arguments)
                .options(Map.of("FILESWARM_BACKUP_DIR", variable))
                .backups()
                .map(plan -> plan.folder().path());
    }
}
