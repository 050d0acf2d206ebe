package dev.fileswarm.agent.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@OnEveryPlatform
@Timeout(60)
@Needs(Ability.POSIX_PROGRAMS)
class ProcessesTest {
    private final Processes processes;
    private final List<Process> started = new ArrayList<>();

    @TempDir
    Path folder;

    ProcessesTest(Platform platform) {
        this.processes = Processes.of(platform);
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void a_zombie_is_not_running() throws IOException {
        Process parent = start(new ProcessBuilder("sh", "-c", "sleep 60 & echo $!; exec sleep 60"));
        ProcessHandle child = ProcessHandle.of(
                        Long.parseLong(parent.inputReader().readLine()))
                .orElseThrow();
        await().until(() -> !Shells.isShell(parent.toHandle())); // a shell would collect its child
        assertThat(processes.isRunning(child)).isTrue();

        child.destroyForcibly();

        await().until(() -> !processes.isRunning(child));
        assertThat(processes.isRunning(parent.toHandle())).isTrue();
    }

    @Test
    void the_first_process_runs_although_its_program_may_be_hidden() {
        assertThat(processes.isRunning(ProcessHandle.of(1).orElseThrow())).isTrue();
    }

    @Test
    void arguments_keep_their_spaces() throws Exception {
        Process shell = start(new ProcessBuilder("sh", "-c", "echo; read line", "My Files", "日本"));
        assertThat(shell.inputReader().readLine()).isEmpty();

        assertThat(processes.arguments(shell.pid())).containsExactly("-c", "echo; read line", "My Files", "日本");

        shell.destroyForcibly().waitFor();
        assertThat(processes.arguments(shell.pid())).isEmpty();
    }

    @Test
    void only_the_standard_output_of_that_process_counts() throws Exception {
        Path log = folder.resolve("日本 agent.log");
        Path errors = folder.resolve("errors");
        Process writer =
                start(new ProcessBuilder("cat").redirectOutput(log.toFile()).redirectError(errors.toFile()));
        Process other = start(new ProcessBuilder("cat"));
        Path linked = Files.createSymbolicLink(folder.resolve("link"), folder).resolve(log.getFileName());

        assertThat(processes.isOwnWithOutput(writer.pid(), log)).isTrue();
        assertThat(processes.isOwnWithOutput(writer.pid(), linked)).isTrue();
        assertThat(processes.isOwnWithOutput(writer.pid(), errors)).isFalse();
        assertThat(processes.isOwnWithOutput(writer.pid(), folder.resolve("missing")))
                .isFalse();
        assertThat(processes.isOwnWithOutput(other.pid(), log)).isFalse();

        writer.destroyForcibly().waitFor();
        assertThat(processes.isOwnWithOutput(writer.pid(), log)).isFalse();
    }

    @Test
    void a_child_lacks_no_group() throws IOException {
        Process child = start(new ProcessBuilder("cat"));

        assertThat(processes.findMissingGroup(child.pid(), List.of(folder.resolve("missing"), folder)))
                .isEmpty();
    }

    private Process start(ProcessBuilder builder) throws IOException {
        started.add(builder.start());
        return started.getLast();
    }
}
