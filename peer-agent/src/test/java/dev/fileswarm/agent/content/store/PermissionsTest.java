package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Needs(Ability.FILE_MODES)
class PermissionsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "rw-r-----, true, rwxr-x---",
        "rwxr-xr-x, false, rw-r--r--",
        "rwxr--r--, true, rwxr--r--",
        "r--------, false, r--------"
    })
    void a_file_of_a_tree_changes_only_the_executable_bit(String before, boolean isExecutable, String after)
            throws IOException {
        Path target = Files.writeString(folder.resolve("target"), "old");
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString(before));

        Path staged = Files.writeString(folder.resolve("staged"), "new");

        Permissions.inherit(staged, target, isExecutable, 0777);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(staged)))
                .isEqualTo(after);
    }

    @Test
    void a_replaced_link_passes_on_nothing() throws IOException {
        Path other =
                Files.createFile(folder.resolve("other"), FileAccess.current().initialPermissions(0400));
        Path target = Files.createSymbolicLink(folder.resolve("target"), other);

        Permissions.replaceKeeping(
                Files.createFile(folder.resolve("staged"), FileAccess.current().initialPermissions(0600)), target);

        assertThat(FileAccess.current().permissionsOf(target)).isEqualTo(0600);
        assertThat(FileAccess.current().permissionsOf(other)).isEqualTo(0400);
    }

    @Test
    void a_folder_keeps_its_setgid_bit() throws IOException {
        Files.setAttribute(folder, "unix:mode", 02775);

        new Umask(0027).applyToFolder(folder);

        assertThat((int) Files.getAttribute(folder, "unix:mode") & 07777).isEqualTo(02750);
    }

    @Test
    void the_measured_umask_is_that_of_this_process_and_leaves_no_file() throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", "umask").start();
        int bits = Integer.parseInt(
                new String(shell.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip(), 8);

        assertThat(Umask.effectiveIn(folder)).contains(new Umask(bits));
        assertThat(folder).isEmptyDirectory();
    }
}
