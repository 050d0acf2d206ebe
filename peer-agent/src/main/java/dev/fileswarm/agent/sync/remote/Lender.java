package dev.fileswarm.agent.sync.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.Loan;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lends history to the writers of a sync. A writer first asks for the records, and may then fetch the files that those name. It gets only
 * the versions since the owner's signed list has admitted it. Thread-safe.
 */
@NullMarked
public final class Lender implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Lender.class);

    /** A request that comes this soon after one that found the lender busy is its repetition. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** The request is then answered as busy, since it holds up its link. */
    private static final Duration MAX_WAIT = Duration.ofMillis(300);

    private static final Duration MAX_IDLE = Duration.ofHours(1);

    /** What the lender needs of its sync. */
    public interface Owner {
        /** The oldest version that the machine with this key may have; empty unless it is the owner or a writer. Asks the tracker. */
        OptionalLong firstVersionFor(PeerKey reader) throws AgentException, IOException;
    }

    private record Lent(Path records, Predicate<String> hasContent) {}

    private final ArtifactId artifact;
    private final HistoryStore history;
    private final Path folder;
    private final Owner owner;
    private final Map<PeerKey, Borrowing> borrowings = new ConcurrentHashMap<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("lend history").factory());

    public Lender(ArtifactId artifact, HistoryStore history, Path folder, Owner owner) throws IOException {
        this.artifact = artifact;
        this.history = history;
        this.folder = folder;
        this.owner = owner;
        Folders.deleteRecursively(folder);
    }

    public FileSource.Former to(PeerKey reader) {
        return borrowings.computeIfAbsent(reader, Borrowing::new);
    }

    /** Ends the loans that are no longer used, and those to machines that are no longer writers. Call it every minute. */
    public void review() throws AgentException, IOException {
        for (Borrowing borrowing : List.copyOf(borrowings.values())) {
            boolean isIdle = System.nanoTime() - borrowing.usedNanos > MAX_IDLE.toNanos();
            if (isIdle
                    || (borrowing.lent != null
                            && owner.firstVersionFor(borrowing.reader).isEmpty())) {
                borrowings.remove(borrowing.reader);
                borrowing.replace(null);
            }
        }
    }

    private final class Borrowing implements FileSource.Former {
        private final PeerKey reader;
        private volatile @Nullable Lent lent;
        private volatile long usedNanos = System.nanoTime();

        @GuardedBy("this")
        private @Nullable Future<Optional<Lent>> writing;

        Borrowing(PeerKey reader) {
            this.reader = reader;
        }

        @Override
        public Optional<FileBytes> find(ContentId file) {
            Lent current = lent;
            if (current == null || !current.hasContent.test(file.toString())) return Optional.empty();
            usedNanos = System.nanoTime();
            try {
                return Optional.of(history.fileOf(artifact, file))
                        .filter(Files::exists)
                        .map(FileBytes::of);
            } catch (IOException unreadable) {
                return Optional.empty();
            }
        }

        @Override
        public synchronized Optional<Path> records() throws IOException {
            boolean isRepeated = System.nanoTime() - usedNanos < MAX_PAUSE.toNanos();
            usedNanos = System.nanoTime();
            try {
                if (writing == null || (writing.isDone() && !isRepeated)) writing = thread.submit(this::write);
                Optional<Lent> written = writing.get(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
                writing = null;
                return written.map(Lent::records);
            } catch (TimeoutException e) {
                throw new FileInDoubtException("the records are being written");
            } catch (ExecutionException | RejectedExecutionException e) {
                writing = null;
                log.info("the history of {} is not lent: {}", artifact, e.toString());
                return Optional.empty();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }

        private Optional<Lent> write() throws AgentException, IOException {
            OptionalLong first = owner.firstVersionFor(reader);
            if (first.isEmpty()) {
                replace(null);
                return Optional.empty();
            }
            Path file = Files.createTempFile(Files.createDirectories(folder), "records", "");
            try (Timeline timeline = history.open(artifact)) {
                Set<String> contents =
                        Loan.write(timeline, first.getAsLong(), FilesRequest.MAX_HISTORY_BYTES, file).stream()
                                .map(KeptFile::content)
                                .collect(Collectors.toSet());
                replace(new Lent(file, contents::contains));
            }
            return Optional.ofNullable(lent);
        }

        private void replace(@Nullable Lent next) throws IOException {
            Lent former = lent;
            lent = next;
            if (former != null) Files.deleteIfExists(former.records);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
