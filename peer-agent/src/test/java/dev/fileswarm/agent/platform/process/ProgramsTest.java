package dev.fileswarm.agent.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnEveryPlatform
@Timeout(60)
class ProgramsTest {
    private final Platform platform;
    private final Programs programs;

    @TempDir
    Path folder;

    ProgramsTest(Platform platform) {
        this.platform = platform;
        this.programs = Programs.of(platform);
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void the_shell_runs_a_command_line() throws Exception {
        assertThat(outputOf(programs.shell("echo 'a  b' | cat"))).isEqualTo("a  b");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void the_syntax_check_runs_nothing() throws Exception {
        assertThat(statusOf(programs.syntaxCheck("echo >made"))).isZero();
        assertThat(statusOf(programs.syntaxCheck("echo 'open"))).isNotZero();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void the_lookup_takes_a_name_literally() throws Exception {
        assertThat(statusOf(programs.lookup("cat"))).isZero();
        assertThat(statusOf(programs.lookup("no-such-program; true"))).isNotZero();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_program_gets_a_valid_limit_on_open_files() throws Exception {
        assertThat(outputOf(programs.withOpenFileLimit("123", programs.shell("ulimit -Sn"))))
                .isEqualTo("123");
        assertThat(outputOf(programs.withOpenFileLimit("many", List.of("echo", "a  b"))))
                .isEqualTo("a  b");
    }

    @Test
    void the_null_device_stays_empty() throws IOException {
        assertThat(Files.readString(Files.writeString(programs.nullDevice(), "lost")))
                .isEmpty();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void only_a_machine_with_a_screen_has_a_browser() {
        String address = "http://127.0.0.1:1/?a&b";

        assertThat(programs.browser(address, Map.of("DISPLAY", ":0")).orElseThrow())
                .endsWith(address);
        assertThat(programs.browser(address, Map.of()).isPresent()).isEqualTo(Platform.isMac());
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "HUP", "QUIT", "TSTP", "TTIN", "TTOU"})
    @Needs(Ability.POSIX_PROGRAMS)
    void without_setsid_a_detached_program_survives_the_signals_of_a_terminal(String signal) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(programs.detached(List.of("/bin/cat")));
        builder.environment().put("PATH", folder.toString());
        Process child = builder.start();
        try {
            assertEchoes(child);

            assertThat(statusOf(programs.shell("kill -" + signal + " " + child.pid())))
                    .isZero();

            assertEchoes(child);
        } finally {
            child.destroyForcibly();
        }
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_detached_program_keeps_its_pid_and_leads_a_session_where_it_can() throws IOException {
        Process child = new ProcessBuilder(programs.detached(List.of("/bin/cat"))).start();
        try {
            assertEchoes(child);

            assertThat(child.info().command().orElseThrow()).endsWith("/cat");
            assertThat(LinuxProcesses.isInSession(child.toHandle(), child.pid()))
                    .isEqualTo(platform.has(Ability.PROCESS_DETAILS));
        } finally {
            child.destroyForcibly();
        }
    }

    @Test
    void a_detached_program_does_not_ignore_what_its_starter_ignores() throws Exception {
        assumeTrue(platform.has(Ability.PROCESS_DETAILS), "needs GNU env");
        List<String> detached = programs.detached(programs.shell("kill $$"));

        assertThat(statusOf(PosixPrograms.script("trap '' TERM; exec \"$@\"", "sh", detached)))
                .isEqualTo(143);
    }

    private static void assertEchoes(Process cat) throws IOException {
        cat.outputWriter().append("alive\n").flush();
        await().until(cat.inputReader()::ready);
        assertThat(cat.inputReader().readLine()).isEqualTo("alive");
    }

    private int statusOf(List<String> line) throws Exception {
        return new ProcessBuilder(line).directory(folder.toFile()).start().waitFor();
    }

    private static String outputOf(List<String> line) throws IOException {
        return new ProcessBuilder(line).start().inputReader().readAllAsString().strip();
    }
}
