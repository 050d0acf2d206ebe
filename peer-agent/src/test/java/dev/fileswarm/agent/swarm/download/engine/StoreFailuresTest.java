package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.StoreException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StoreFailuresTest {
    /** Linux makes it so when it drops out while it is written to: nobody has to permit anything. */
    @Test
    void a_disk_that_has_become_read_only_has_failed() {
        FileSystemException refused = new FileSystemException("film.mkv", null, "Read-only file system");
        StoreException failure = StoreException.of(refused, "write", Path.of("film.mkv"));

        assertThat(StoreFailures.toEnd(failure).reason()).isEqualTo(FailureReason.DISK_FAILED);
    }
}
