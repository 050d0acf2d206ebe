package dev.fileswarm.agent.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnEveryPlatform
@Timeout(60)
@Needs(Ability.POSIX_PROGRAMS)
class ProcessTreeTest {
    private static final String ORPHAN = "(sleep 600 & echo $!)";

    private final Platform platform;
    private final String id = UUID.randomUUID().toString();
    private final ProcessTree tree;
    private final List<ProcessHandle> started = new ArrayList<>();

    @TempDir
    Path folder;

    ProcessTreeTest(Platform platform) {
        this.platform = platform;
        this.tree = new ProcessTree(platform, id);
    }

    @AfterEach
    void stop() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "trap '' TERM; sleep 600 & echo $!; wait",
                ORPHAN,
                "(env -i sleep 600 & echo $!); sleep 600",
                "(sleep 600 7<&- & echo $!)"
            })
    void all_that_a_command_has_started_is_ended(String command) throws Exception {
        ProcessHandle process = start(tree, command);

        tree.terminate(Duration.ofMillis(100));

        assertThat(isRunning(process)).isFalse();
        assertThat(tree.survivor()).isEmpty();
    }

    @Test
    void another_run_is_left_alone() throws Exception {
        ProcessHandle other = start(new ProcessTree(platform, id + "2"), ORPHAN);
        start(tree, ORPHAN);

        tree.terminate(Duration.ZERO);

        assertThat(isRunning(other)).isTrue();
    }

    @Test
    void the_id_finds_what_is_left_of_a_run() throws Exception {
        ProcessHandle orphan = start(tree, ORPHAN);

        assertThat(new ProcessTree(platform, id).findMembers()).contains(orphan);
    }

    @Test
    void a_program_gets_its_grace_period() throws Exception {
        start(tree, "trap 'sleep 0.2; echo >finished; exit' TERM; sleep 600 & echo $!; wait");

        tree.terminate(Duration.ofSeconds(30));

        assertThat(folder.resolve("finished")).exists();
    }

    @Test
    void the_command_keeps_its_pid_and_status_and_leaves_no_file() throws Exception {
        Process shell = tree.start(shell("echo $$; exit 3"));

        assertThat(shell.inputReader().readLine()).isEqualTo(Long.toString(shell.pid()));
        assertThat(shell.waitFor()).isEqualTo(3);
        assertThat(new File(System.getProperty("java.io.tmpdir")).list()).noneMatch(name -> name.contains(id));
    }

    /** Returns the process whose id the command prints. */
    private ProcessHandle start(ProcessTree run, String command) throws IOException {
        Process shell = run.start(shell(command));
        started.add(shell.toHandle());
        started.add(
                ProcessHandle.of(Long.parseLong(shell.inputReader().readLine())).orElseThrow());
        return started.getLast();
    }

    private ProcessBuilder shell(String command) {
        return new ProcessBuilder(Programs.of(platform).shell(command)).directory(folder.toFile());
    }

    private static boolean isRunning(ProcessHandle process) {
        return Processes.current().isRunning(process);
    }
}
