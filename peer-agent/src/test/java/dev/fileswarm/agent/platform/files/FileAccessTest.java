package dev.fileswarm.agent.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@OnEveryPlatform
@Needs(Ability.FILE_MODES)
class FileAccessTest {
    private final Platform platform;
    private final FileAccess access;

    @TempDir
    Path folder;

    private Path file;

    FileAccessTest(Platform platform) {
        this.platform = platform;
        this.access = FileAccess.of(platform);
    }

    @BeforeEach
    void createFile() throws IOException {
        file = Files.writeString(folder.resolve("file"), "text");
    }

    private static String permissionsOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void private_files_and_folders_are_for_their_owner_alone() throws IOException {
        Path key = Files.createFile(folder.resolve("key"), access.privateFile(folder));
        Path home = Files.createDirectory(folder.resolve("home"), access.privateFolder(folder));
        access.setMode(file, 0666);
        access.makePrivate(file);

        assertThat(permissionsOf(key)).isEqualTo("rw-------");
        assertThat(permissionsOf(home)).isEqualTo("rwx------");
        assertThat(permissionsOf(file)).isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource({"rw-------, false", "rwx--x--x, false", "rw-r-----, true", "rw-----w-, true"})
    void a_file_is_open_to_others_if_they_may_read_or_write(String permissions, boolean isOpen) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));

        assertThat(access.isOpenToOthers(file)).isEqualTo(isOpen);
        assertThat(FileAccess.format(access.permissionsOf(file))).isEqualTo(permissions);
    }

    @Test
    void a_read_only_file_is_made_writable_but_not_through_a_link() throws IOException {
        access.setMode(file, 0444);

        access.makeWritable(Files.createSymbolicLink(folder.resolve("link"), file));
        assertThat(access.isReadOnly(file)).isTrue();

        access.makeWritable(file);
        assertThat(access.isReadOnly(file)).isFalse();
        assertThat(permissionsOf(file)).isEqualTo("rw-r--r--");
    }

    @Test
    void new_permissions_keep_the_other_bits_of_the_mode() throws IOException {
        access.setMode(folder, 01777);

        access.setPermissions(folder, 0750);

        assertThat(access.modeOf(folder)).isEqualTo(01750);
        assertThat(access.permissionsOf(folder)).isEqualTo(0750);
    }

    @Test
    void a_missing_file_is_an_error_where_a_refusal_is_not() {
        Path missing = folder.resolve("missing");

        assertThatThrownBy(() -> access.setPermissions(missing, 0644)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> access.copyGroup(file, missing)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> access.copyOwner(missing, file)).isInstanceOf(NoSuchFileException.class);
    }

    /** Only root may give a file away. */
    @Test
    void an_owner_and_a_group_are_copied_if_that_is_allowed() throws IOException {
        Path original = Files.createFile(folder.resolve("original"));
        boolean isRoot = access.ownerOf(original).userId() == 0;
        if (isRoot) {
            Files.setAttribute(original, "unix:uid", 1234);
            Files.setAttribute(original, "unix:gid", 5678);
            assertThat(access.ownerOf(original)).isEqualTo(new FileAccess.Owner(1234, 5678));
        }

        access.copyOwner(original, file);

        assertThat(access.copyGroup(original, file)).isTrue();
        assertThat(access.ownerOf(file)).isEqualTo(access.ownerOf(original));
    }

    @Test
    void a_description_changes_with_the_mode_and_not_with_the_content() throws IOException {
        access.setMode(file, 0644);
        String before = access.describe(file);

        assertThat(access.describe(Files.writeString(file, "other text"))).isEqualTo(before);
        access.setMode(file, 0640);
        assertThat(access.describe(file)).isNotEqualTo(before);
    }

    @Test
    void the_umask_is_that_of_the_process_and_applies_to_initial_permissions() throws Exception {
        Path created = folder.resolve("created");
        ProcessBuilder builder = new ProcessBuilder(
                "/bin/sh",
                "-c",
                "umask 027 && exec \"$@\"",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                PrintUmask.class.getName(),
                platform.name(),
                created.toString());
        builder.environment().put("PATH", folder.toString());

        assertThat(builder.start().inputReader(StandardCharsets.US_ASCII).readLine())
                .isEqualTo("27");
        assertThat(permissionsOf(created)).isEqualTo("rwxr-----");
    }

    static final class PrintUmask {
        public static void main(String[] arguments) throws IOException {
            FileAccess access = FileAccess.of(Platform.valueOf(arguments[0]));
            Files.createFile(Path.of(arguments[1]), access.initialPermissions(0766));
            System.out.println(Integer.toOctalString(access.umask().orElseThrow()));
        }
    }
}
