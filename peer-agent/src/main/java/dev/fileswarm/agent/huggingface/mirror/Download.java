package dev.fileswarm.agent.huggingface.mirror;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.download.reader.IncomingFile;
import dev.fileswarm.agent.huggingface.client.HubFile;
import dev.fileswarm.agent.huggingface.client.Obstacle;
import dev.fileswarm.agent.huggingface.client.PartialFile;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A file that readers follow while one thread downloads it into the cache. Its last byte is readable only as verified content, so no
 * reader completes a wrong file. Thread-safe.
 */
final class Download implements PartialFile.Storage {
    /** Readers take less than they asked for after this time, so that a slow hub does not silence a response. */
    private static final Duration BATCH_TIME = Duration.ofMillis(100);

    /**
     * The result of a read.
     *
     * @param data empty if nothing has arrived in time, or the download is complete
     * @param content null until the download is complete
     */
    record ReadResult(
            ByteBuffer data,
            long availableBytes,
            long discardedAt,
            @Nullable ScopedContent content) {}

    private final IncomingFile file;
    private final HubFile listed;
    private final LongSupplier discardedAt;
    private volatile Obstacle note = Obstacle.NONE;

    @GuardedBy("this")
    private @Nullable ScopedContent content;

    @GuardedBy("this")
    private @Nullable MirrorException failure;

    Download(IncomingFile file, HubFile listed, LongSupplier discardedAt) {
        this.file = file;
        this.listed = listed;
        this.discardedAt = discardedAt;
    }

    /** Reads up to {@code length} bytes, waiting for the first of them. */
    synchronized ReadResult await(long offset, int length, Duration timeout)
            throws MirrorException, IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        long discardedBefore = discardedAt.getAsLong();
        while (content == null && failure == null && availableBytes() - offset < length) {
            wait(BATCH_TIME.toMillis());
            if (availableBytes() > offset
                    || deadlineNanos - System.nanoTime() <= 0
                    || discardedAt.getAsLong() != discardedBefore) break;
        }
        if (failure != null) throw failure;
        long available = content == null ? availableBytes() : 0;
        ByteBuffer data = ByteBuffer.allocate(Math.clamp(available - offset, 0, length));
        file.read(data, offset);
        return new ReadResult(data.flip(), available, discardedAt.getAsLong(), content);
    }

    HubFile listed() {
        return listed;
    }

    private long availableBytes() {
        return Math.min(file.sizeBytes(), listed.size() - 1);
    }

    /** The obstacle since the last bytes arrived. */
    Obstacle note() {
        return note;
    }

    void setNote(Obstacle obstacle) {
        note = obstacle;
    }

    @Override
    public Path path() {
        return file.folder();
    }

    @Override
    public long sizeBytes() {
        return file.sizeBytes();
    }

    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
        file.read(into, offset);
    }

    @Override
    public void append(ByteBuffer bytes) throws IOException {
        long before = file.sizeBytes();
        file.append(bytes);
        note = Obstacle.NONE;
        if (before / Protocol.MAX_READ_BYTES == file.sizeBytes() / Protocol.MAX_READ_BYTES) return;
        synchronized (this) {
            notifyAll();
        }
    }

    @Override
    public synchronized void clear() throws IOException {
        file.clear();
    }

    /** Turns the verified file into content. Readers learn of that after the source. */
    synchronized void complete(Downloads.Source source) throws AgentException, IOException, InterruptedException {
        ContentId id = file.commit();
        source.stored(id);
        content = ScopedContent.ofPublic(id);
        notifyAll();
    }

    synchronized void fail(MirrorException cause) {
        failure = cause;
        notifyAll();
    }
}
