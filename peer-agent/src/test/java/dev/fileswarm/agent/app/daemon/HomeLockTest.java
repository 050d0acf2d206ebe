package dev.fileswarm.agent.app.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeLockTest {
    @Test
    void threads_that_probe_a_free_home_at_once_do_not_take_each_other_for_an_agent(@TempDir Path home)
            throws Exception {
        Files.createFile(HomeFile.AGENT_LOCK.in(home));
        Callable<Boolean> probe = () -> HomeLock.isHeld(home);

        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            assertThat(threads.invokeAll(Collections.nCopies(2_000, probe)))
                    .filteredOn(Future::resultNow)
                    .isEmpty();
        }
    }
}
