package dev.fileswarm.agent.download.ondemand;

import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.byid.WantedFile;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the machines that hold an artifact for single files by id. A caller is <em>patient</em> if it has little hope of another source.
 * Thread-safe.
 */
final class RemoteFiles implements AutoCloseable {
    private static final Duration LINK_PATIENCE = Duration.ofSeconds(1);

    /** For this long an answer holds. After a slow failure, as with a holder that has just crashed, only patient callers ask. */
    private static final long ANSWER_NANOS = Duration.ofSeconds(10).toNanos();

    private static final int MAX_ANSWERS = 256;

    private record Answer(boolean isHeld, long nanos) {}

    private final FileFetch fetch;
    private final Map<ContentId, Answer> answers = new ConcurrentHashMap<>();
    private volatile long failedNanos = System.nanoTime() - ANSWER_NANOS;

    RemoteFiles(FileFetch fetch) {
        this.fetch = fetch;
    }

    /** Whether a machine that is online has all of a large file. */
    boolean has(ContentId file, boolean isPatient) throws InterruptedException {
        long startNanos = System.nanoTime();
        Answer known = answers.get(file);
        if (known != null && startNanos - known.nanos() < ANSWER_NANOS) return known.isHeld();
        if (!isPatient && startNanos - failedNanos < ANSWER_NANOS) return false;
        boolean isHeld = fetch.isHeldOnline(file, LINK_PATIENCE.multipliedBy(isPatient ? 10 : 2));
        if (!isHeld) noteFailure(startNanos);
        if (answers.size() >= MAX_ANSWERS) answers.clear();
        answers.put(file, new Answer(isHeld, System.nanoTime()));
        return isHeld;
    }

    private void noteFailure(long startNanos) {
        if (System.nanoTime() - startNanos >= LINK_PATIENCE.toNanos()) failedNanos = System.nanoTime();
    }

    /** Asks once for small files. The receiver gets each one that arrives, verified and on any thread. */
    void tryFetch(Collection<ContentId> files, boolean isPatient, BiConsumer<ContentId, ByteBuffer> receiver)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        if (!isPatient && startNanos - failedNanos < ANSWER_NANOS) return;
        if (fetch.tryFetch(files.stream().map(id -> new InMemory(id, receiver))) == files.size())
            noteFailure(startNanos);
    }

    /** The same until all have arrived. */
    void fetch(Collection<ContentId> files, BiConsumer<ContentId, ByteBuffer> receiver)
            throws AgentException, IOException, InterruptedException {
        List<InMemory> wanted =
                files.stream().map(id -> new InMemory(id, receiver)).toList();
        fetch.fetch(() -> wanted.stream().filter(file -> !file.hasArrived).map(WantedFile.class::cast));
    }

    DownloadSummary summary() {
        return fetch.summary();
    }

    @Override
    public void close() {
        fetch.close();
    }

    /** Takes memory only while its bytes arrive. */
    private static final class InMemory implements WantedFile {
        private final ContentId id;
        private final BiConsumer<ContentId, ByteBuffer> receiver;
        private @Nullable ByteBuffer bytes;
        private volatile boolean hasArrived;

        InMemory(ContentId id, BiConsumer<ContentId, ByteBuffer> receiver) {
            this.id = id;
            this.receiver = receiver;
        }

        @Override
        public ContentId id() {
            return id;
        }

        @Override
        public Writer open() {
            ByteBuffer whole = ByteBuffer.allocate((int) id.sizeBytes());
            bytes = whole;
            return (part, offset) -> whole.put((int) offset, part, part.position(), part.remaining());
        }

        @Override
        public void arrived() {
            receiver.accept(id, Objects.requireNonNull(bytes));
            bytes = null;
            hasArrived = true;
        }
    }
}
