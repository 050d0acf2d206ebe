package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.disk.Syncer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Makes writes through a memory map change a file's times, so that a remembered hash cannot outlive them.
 *
 * <p>Linux updates the times only when a program writes to a clean page. Further writes to a dirty page leave no trace, for about half a
 * minute. Starting the writeback cleans the pages without waiting for the disk, whichever account or container has mapped them. A write
 * before that is read, and a write after it changes the times. This has no effect on tmpfs and overlayfs, and on other systems.
 */
@NullMarked
public final class MappedWrites {
    /** The kernel has long since cleaned the pages of a file that has rested for this long. */
    private static final Duration DIRTY_TIME = Duration.ofMinutes(10);

    private MappedWrites() {}

    /** Call it after noting the file's times, and before reading the file. */
    public static void expose(Path file, long changedNanos) throws IOException {
        if (Instant.EPOCH.plusNanos(changedNanos).plus(DIRTY_TIME).isAfter(Instant.now()))
            Syncer.current().startWriteback(file, 0, /* lengthBytes= */ 0); // to the end
    }
}
