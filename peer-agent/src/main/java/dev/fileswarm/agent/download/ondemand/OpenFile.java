package dev.fileswarm.agent.download.ondemand;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A file that a program reads piece by piece. While it reads in order, the read-ahead is as long as what it has read since its last jump. So
 * it fetches at most twice the bytes that it reads, in whole chunks. Thread-safe.
 */
public final class OpenFile implements AutoCloseable {
    /** The kernel's read-ahead sends its requests at once, and they can overtake each other. */
    private static final long MAX_JITTER_BYTES = 1 << 20;

    private final TreeBody body;
    private final ContentReader reader;
    private final TreeEntry.File file;

    /** Keeps a small file from being fetched by two reads at once. */
    private final Lock fetching = new ReentrantLock();

    @GuardedBy("this")
    private long runEnd;

    @GuardedBy("this")
    private long runBytes;

    @GuardedBy("this")
    private ContentReader.@Nullable ReadAhead ahead;

    @GuardedBy("this")
    private @Nullable ScopedContent aheadOf;

    OpenFile(TreeBody body, ContentReader reader, TreeEntry.File file) {
        this.body = body;
        this.reader = reader;
        this.file = file;
    }

    /** Fills the buffer, or reads to the end of the file, and returns the number of bytes. */
    public int read(ByteBuffer into, long offset) throws AgentException, IOException, InterruptedException {
        if (offset >= file.sizeBytes() || !into.hasRemaining()) return 0;
        ByteSpan range = new ByteSpan(offset, Math.min(file.sizeBytes(), offset + into.remaining()));
        if (file.isLarge()) {
            long before = noteRead(range);
            if (before > 0 && range.end() < file.sizeBytes()) readAhead(range, before);
            body.copy(file, range, before + range.lengthBytes(), ContentReader.Fallback.NONE, into::put);
            return (int) range.lengthBytes();
        }
        fetching.lockInterruptibly();
        try {
            body.copy(file, range, range.lengthBytes(), ContentReader.Fallback.NONE, into::put);
            return (int) range.lengthBytes();
        } finally {
            fetching.unlock();
        }
    }

    private void readAhead(ByteSpan range, long bytes) throws AgentException, InterruptedException {
        long end = Math.min(file.sizeBytes(), range.end() + bytes);
        TreeBody.Route route = body.routeAhead(file, range, bytes + range.lengthBytes());
        synchronized (this) {
            if (ahead == null || !route.content().equals(aheadOf)) {
                close();
                ByteSpan whole = new ByteSpan(0, file.sizeBytes()).shifted(route.start());
                ahead = reader.new ReadAhead(route.content(), whole, route.fallback());
                aheadOf = route.content();
            }
            ahead.moveTo(new ByteSpan(range.start(), end).shifted(route.start()));
        }
    }

    /** Returns how much has been read in order before this range. */
    private synchronized long noteRead(ByteSpan range) {
        if (Math.abs(range.start() - runEnd) > Math.min(MAX_JITTER_BYTES, runBytes)) {
            close();
            runBytes = 0;
            runEnd = range.end();
        }
        long before = runBytes;
        runBytes += range.lengthBytes();
        runEnd = Math.max(runEnd, range.end());
        return before;
    }

    /** Ends the read-ahead. */
    @Override
    public synchronized void close() {
        if (ahead != null) ahead.close();
        ahead = null;
    }
}
