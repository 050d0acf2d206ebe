package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.service.Subscription;
import java.nio.file.Path;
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

    private final FollowerStatus status = new FollowerStatus(() -> {});

    @Test
    void a_failure_while_the_machine_shuts_down_is_an_interruption() {
        assertThatThrownBy(() -> runFailingHook(() -> {
                    // The agent may be the last service to stop.
                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(status::stop);
                    return true;
                }))
                .isInstanceOf(CancellationException.class);
    }

    @Test
    void any_other_failure_counts() throws Exception {
        assertThat(runFailingHook(() -> false)).contains("the hook exited with status 1");
    }

    private Optional<String> runFailingHook(BooleanSupplier isShuttingDown) throws Exception {
        Subscription subscription = new Subscription("anna/app", path.toString(), 2, null, "exit 1", 60, false);
        try (SubscribedFolder folder = SubscribedFolder.open(path, "anna/app")) {
            return new Hook(subscription, Reference.parse("anna/app"), status, isShuttingDown)
                    .run(folder, new FolderRecord.Switch(null, 1L, 1, 0, false, null));
        }
    }
}
