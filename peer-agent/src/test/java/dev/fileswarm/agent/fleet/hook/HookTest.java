package dev.fileswarm.agent.fleet.hook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HookTest {
    @TempDir
    Path path;

    private volatile boolean isStopping;

    @Test
    void a_failure_while_the_machine_shuts_down_is_an_interruption() {
        assertThatThrownBy(() -> runFailingHook(() -> {
                    // The agent may be the last service to stop.
                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> isStopping = true);
                    return true;
                }))
                .isInstanceOf(CancellationException.class);
    }

    @Test
    void any_other_failure_counts() throws Exception {
        assertThat(runFailingHook(() -> false)).contains("exited with status 1");
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void a_missing_program_is_reported_with_the_path() throws Exception {
        assertThat(run("no-such-program", () -> false).orElseThrow())
                .contains(
                        "status 127",
                        "not found",
                        "its PATH is " + System.getenv("PATH").split(":", 2)[0]);
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void a_deleted_temporary_folder_is_named() {
        assertThat(Hook.withInheritedCause("failed", 1, Map.of("TMPDIR", path + "/gone")))
                .contains("failed", "TMPDIR no longer exists");
        assertThat(Hook.withInheritedCause("failed", 1, Map.of("TMPDIR", path.toString())))
                .isEqualTo("failed");
    }

    private Optional<String> runFailingHook(BooleanSupplier isShuttingDown) throws Exception {
        return run("exit 1", isShuttingDown);
    }

    private Optional<String> run(String command, BooleanSupplier isShuttingDown) throws Exception {
        Hook.Run run = new Hook.Run(
                new ActivatedVersion(Reference.parse("anna/app"), path.resolve("current"), path, 1, null),
                path.resolve("log"),
                false);
        return new Hook(command, 60, () -> isStopping, isShuttingDown).run(run, () -> false);
    }
}
