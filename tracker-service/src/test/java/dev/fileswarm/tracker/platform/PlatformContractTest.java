package dev.fileswarm.tracker.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What every platform promises, on real files and on the streams of real processes. */
@NullMarked
@ParameterizedClass(name = "{0}")
@MethodSource("platforms")
class PlatformContractTest {
    /** Runs its arguments with the streams that {@code setUp} chooses. {@code journal} names a file as systemd does. */
    private static String withStreams(String setUp) {
        return """
            import os, pty, subprocess, sys, tempfile
            os.environ.pop("JOURNAL_STREAM", None)
            def journal(file):
                status = os.fstat(file.fileno())
                os.environ["JOURNAL_STREAM"] = f"{status.st_dev}:{status.st_ino}"
            stdin, stdout, stderr = (tempfile.TemporaryFile() for _ in range(3))
            %s
            subprocess.run(sys.argv[1:], stdin=stdin, stdout=stdout, stderr=stderr, check=True)
            """.formatted(setUp);
    }

    private final Platform platform;
    private final FileAccess access;

    PlatformContractTest(Platform platform) {
        this.platform = platform;
        this.access = FileAccess.of(platform);
    }

    static Stream<Platform> platforms() {
        return Stream.of(Platform.current(), Platform.POSIX).distinct();
    }

    @Test
    @Needs(Needs.Ability.POSIX_PROGRAMS)
    void the_property_chooses_the_platform_and_files_are_no_terminal_or_journal(@TempDir Path folder) throws Exception {
        assertThat(probe(folder, "")).containsExactly(platform.name());
        assertThat(Platform.choose("Mac OS X", platform.name())).isEqualTo(Platform.POSIX);
    }

    @Test
    @Needs(Needs.Ability.POSIX_PROGRAMS)
    void a_terminal_is_recognized(@TempDir Path folder) throws Exception {
        assertThat(probe(folder, "stdin = stdout = pty.openpty()[1]")).contains("terminal");
    }

    @Test
    @Needs(Needs.Ability.POSIX_PROGRAMS)
    void output_that_is_redirected_at_a_terminal_is_no_terminal(@TempDir Path folder) throws Exception {
        assertThat(probe(folder, "stdin = stderr = pty.openpty()[1]")).doesNotContain("terminal");
    }

    @ParameterizedTest
    @CsvSource({"stdout, stderr", "stderr, stdout"})
    @Needs(Needs.Ability.POSIX_PROGRAMS)
    void the_journal_is_never_missed_and_only_linux_rules_out_another_stream(
            String journal, String other, @TempDir Path folder) throws Exception {
        List<String> answers = probe(folder, "journal(" + journal + ")");

        assertThat(answers).contains(journal);
        assertThat(answers.contains(other)).isEqualTo(platform == Platform.POSIX);
    }

    @Test
    @Needs(Needs.Ability.POSIX_FILES)
    void private_files_and_folders_are_their_owners_alone(@TempDir Path folder) throws IOException {
        Path opened = withMode(Files.createDirectory(folder.resolve("opened")), "2777");
        access.makeFolderPrivate(opened);

        assertThat(permissionsOf(opened)).isEqualTo("rwx------");
        assertThat(permissionsOf(Files.createDirectory(folder.resolve("folder"), access.privateFolder())))
                .isEqualTo("rwx------");
        assertThat(permissionsOf(Files.createFile(folder.resolve("file"), access.privateFile())))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource({
        "755, false, false",
        "770, true, false",
        "702, true, false",
        "2770, true, true",
        "2777, true, false",
        "2750, false, false"
    })
    @Needs(Needs.Ability.POSIX_FILES)
    void a_folders_writers_are_told_apart(String mode, boolean isWritable, boolean isGroups, @TempDir Path folder)
            throws IOException {
        withMode(folder, mode);

        assertThat(access.isWritableByOthers(folder)).isEqualTo(isWritable);
        assertThat(access.isGroupFolder(folder)).isEqualTo(isGroups);
    }

    @ParameterizedTest
    @CsvSource({"700, true", "644, false", "655, false"})
    @Needs(Needs.Ability.POSIX_FILES)
    void only_the_owners_bit_marks_a_program(String mode, boolean isExecutable, @TempDir Path folder)
            throws IOException {
        assertThat(access.isExecutable(withMode(Files.createFile(folder.resolve("file")), mode)))
                .isEqualTo(isExecutable);
    }

    private static Path withMode(Path path, String octalMode) throws IOException {
        return Files.setAttribute(path, "unix:mode", Integer.parseInt(octalMode, 8));
    }

    private static String permissionsOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private List<String> probe(Path folder, String setUp) throws IOException, InterruptedException {
        Path answers = folder.resolve("answers");
        Process process = new ProcessBuilder(
                        "python3",
                        "-c",
                        withStreams(setUp),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-D" + Platform.PROPERTY + "=" + platform,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Probe.class.getName(),
                        answers.toString())
                .redirectErrorStream(true)
                .start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
        return Files.readAllLines(answers);
    }

    /** Writes its platform to a file, and a line for each question that it answers with yes. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) throws IOException {
            StandardStreams streams = StandardStreams.current();
            Files.writeString(
                    Path.of(arguments[0]),
                    Platform.current()
                            + (streams.isOutputTerminal() ? "\nterminal" : "")
                            + (streams.mayReachJournal(StandardStreams.STDOUT) ? "\nstdout" : "")
                            + (streams.mayReachJournal(StandardStreams.STDERR) ? "\nstderr" : ""));
        }
    }
}
