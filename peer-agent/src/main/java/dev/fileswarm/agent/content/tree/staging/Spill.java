package dev.fileswarm.agent.content.tree.staging;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.BodyRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps the bytes of a chunk that belong to no selected file, so that the chunk can be verified and served. These are the
 * unselected neighbours in a partial download, and padding if a peer has sent any that is not zeros. The file is sparse,
 * and exists only once there is such a byte. Thread-safe.
 */
final class Spill {
    private final Path path;

    @GuardedBy("this")
    private boolean exists;

    Spill(Path path) {
        this.path = path;
        this.exists = Files.exists(path);
    }

    synchronized void write(long bodyOffset, ByteBuffer data) throws IOException {
        if (!exists && data.mismatch(ByteBuffer.allocate(data.remaining())) < 0) return;
        try (SteadyFile file = SteadyFile.openOrCreate(path)) {
            exists = true;
            file.write(data, bodyOffset);
        }
    }

    /** Bytes that were never written are zeros. */
    synchronized void read(long bodyOffset, ByteBuffer into) throws IOException {
        if (exists) {
            int stored = Math.clamp(Files.size(path) - bodyOffset, 0, into.remaining());
            SteadyFile.readOnce(path, into.slice(into.position(), stored), bodyOffset);
            into.position(into.position() + stored);
        }
        BodyRange.fillWithZeros(into);
    }
}
