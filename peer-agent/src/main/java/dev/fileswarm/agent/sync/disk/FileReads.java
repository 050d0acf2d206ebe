package dev.fileswarm.agent.sync.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.content.hash.ContentHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.HashedFile;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TimestampGuard;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.sync.store.SyncCache;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Hashes the changed files of a synced folder on threads of its own. A large file delays no small one. Thread-safe. */
@NullMarked
public final class FileReads implements AutoCloseable {
    private static final String CHANGING = "it keeps changing";
    private static final int MAX_BATCH = 1_000;
    private static final int MIN_PARALLEL_FILES = 32;

    /** Gets each result, on any thread. */
    public interface Listener {
        void hashed(PathRow asked, Local result);
    }

    /**
     * What the reads use.
     *
     * @param isWriter whether a file may be published, and so needs a review and a copy in the cache
     */
    public record Parts(
            Path root,
            SyncTiming timing,
            RecentChanges changes,
            PathReview review,
            SyncCache cache,
            FileHashes hashes,
            BooleanSupplier isWriter) {}

    private final Parts parts;
    private final Listener listener;
    private final Lane small = new Lane(MAX_BATCH);
    private final Lane large = new Lane(1);

    public FileReads(Parts parts, Listener listener) {
        this.parts = parts;
        this.listener = listener;
        Stream.of(small, large).forEach(lane -> lane.thread.start());
    }

    public void add(PathRow row) {
        (isLarge(row.disk().identity()) ? large : small).add(row);
    }

    private static boolean isLarge(FileIdentity identity) {
        return identity.sizeBytes() > FilesRequest.MAX_FILE_BYTES;
    }

    /** Whether small files are still being hashed, which had better share a version with those that are. */
    public boolean hasSmallFiles() {
        return small.isBusy();
    }

    private final class Lane {
        private final int maxBatch;
        private final Thread thread =
                Thread.ofPlatform().daemon().name("hash synced files").unstarted(() -> Supervisor.run(this::run));

        @GuardedBy("this")
        private final SequencedMap<String, PathRow> queue = new LinkedHashMap<>();

        @GuardedBy("this")
        private Set<PathRow> running = Set.of();

        Lane(int maxBatch) {
            this.maxBatch = maxBatch;
        }

        synchronized void add(PathRow row) {
            if (!running.contains(row)) queue.put(row.path(), row);
            notifyAll();
        }

        synchronized boolean isBusy() {
            return !queue.isEmpty() || !running.isEmpty();
        }

        private synchronized List<PathRow> take() throws InterruptedException {
            while (queue.isEmpty()) wait();
            List<PathRow> batch = new ArrayList<>();
            while (batch.size() < maxBatch && !queue.isEmpty())
                batch.add(queue.pollFirstEntry().getValue());
            running = Set.copyOf(batch);
            return batch;
        }

        private void run() throws InterruptedException {
            while (true) {
                Map<PathRow, Local> results = Map.of();
                try {
                    results = read(take(), this);
                } finally {
                    synchronized (this) {
                        running = Set.of();
                        results.forEach(listener::hashed);
                    }
                }
            }
        }
    }

    private Map<PathRow, Local> read(List<PathRow> rows, Lane lane) throws InterruptedException {
        IncompleteFiles incomplete = new IncompleteFiles();
        incomplete.expect(rows.stream().map(this::locate));
        Map<PathRow, Local> unordered = new ConcurrentHashMap<>();
        forEach(rows, row -> unordered.put(row, tryRead(row, incomplete, lane)));
        Map<PathRow, Local> results = new LinkedHashMap<>();
        for (PathRow row : rows) results.put(row, Objects.requireNonNull(unordered.get(row)));
        if (!parts.isWriter.getAsBoolean()) return results;

        keepBackPrivateFiles(results);
        cacheAll(results);
        return results;
    }

    /** One thread tries all equal files, since the first of them may have changed by now. */
    private void cacheAll(Map<PathRow, Local> results) throws InterruptedException {
        Map<ContentId, List<Runnable>> copies = new LinkedHashMap<>();
        results.forEach((row, result) -> {
            if (!(result.entry() instanceof PathEntry.File file) || row.isGuarded()) return;
            Runnable copy =
                    () -> parts.cache.keep(file.content(), FileBytes.of(locate(row)), /* isOwn= */ isNews(row, file));
            copies.computeIfAbsent(file.content(), _ -> new ArrayList<>()).add(copy);
        });
        forEach(copies.values(), equal -> equal.forEach(Runnable::run));
    }

    private interface Work<T> {
        void run(T file) throws InterruptedException;
    }

    /** Works on many files with every core. A few stay on the lane's thread, so that an interrupt reaches the hashing of a large file. */
    private static <T> void forEach(Collection<T> files, Work<T> work) throws InterruptedException {
        if (files.size() < MIN_PARALLEL_FILES) {
            for (T file : files) work.run(file);
            return;
        }
        try {
            ParallelTasks.run("hash synced files", files.iterator(), () -> file -> {
                try {
                    work.run(file);
                } catch (InterruptedException e) {
                    throw new InterruptedIOException(e.getMessage());
                }
            });
        } catch (InterruptedIOException e) {
            throw new InterruptedException(e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Local tryRead(PathRow row, IncompleteFiles incomplete, Lane lane) throws InterruptedException {
        try {
            return read(row, incomplete, lane);
        } catch (IOException e) {
            if (Thread.interrupted()) throw new InterruptedException("the sync has ended");
            return e instanceof NoSuchFileException
                    ? Local.UNSEEN
                    : blocked(Obstacles.unreadable(e), row.disk().identity());
        }
    }

    private Local read(PathRow row, IncompleteFiles incomplete, Lane lane) throws IOException, InterruptedException {
        Path file = locate(row);
        FileStatus status = FileStatus.of(file, LinkOption.NOFOLLOW_LINKS);
        FileIdentity identity = status.identity();
        if (status.kind() != FileStatus.Kind.FILE) return Local.UNSEEN;
        Optional<String> unfinished = awaitRest(row.path(), identity)
                ? incomplete.reasonFor(file).filter(_ -> !parts.review.allowsUnfinished(row.path()))
                : Optional.of(CHANGING);
        if (Companions.isPending(file)) unfinished = Optional.of(Companions.PENDING_LOG);
        if (unfinished.isPresent())
            return blocked(
                    Obstacle.Reason.UNFINISHED.with(unfinished.get()),
                    row.disk().identity());
        if (isLarge(identity) && lane.equals(small)) return Local.unread(identity);
        TimestampGuard guard = new TimestampGuard();
        guard.note(identity);
        Thread.sleep(guard.delay(Instant.now()));

        ContentId content = hash(file, identity);
        if (content == null || !FileIdentity.of(file, LinkOption.NOFOLLOW_LINKS).equals(identity))
            return blocked(Obstacle.Reason.UNFINISHED.with(CHANGING), identity);
        boolean isExecutable = Ability.FILE_MODES.isAvailable()
                ? status.isExecutable()
                : row.base().entry() instanceof PathEntry.File base && base.isExecutable();
        PathEntry.File entry =
                new PathEntry.File(content, isExecutable, PathEntry.File.timeOf(identity.modifiedNanos()));
        Optional<Obstacle> objection = parts.isWriter.getAsBoolean() && isNews(row, entry)
                ? parts.review.objectionTo(row.path(), !row.isTracked(), file, status)
                : Optional.empty();
        return objection.map(obstacle -> blocked(obstacle, identity)).orElse(Local.of(entry, identity));
    }

    /** Waits for a moment if that is enough, and returns whether the file has rested. */
    private boolean awaitRest(String path, FileIdentity identity) throws InterruptedException {
        // A file server's clock may be ahead.
        long ageNanos = Math.abs(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - identity.changedNanos());
        long leftNanos = parts.changes
                .restLeft(path, System.nanoTime())
                .orElse(parts.timing.quiet().toNanos() - ageNanos);
        if (leftNanos > parts.timing.quiet().toNanos()) return false;
        TimeUnit.NANOSECONDS.sleep(leftNanos);
        return true;
    }

    /** Returns null if the file has changed meanwhile. */
    private @Nullable ContentId hash(Path file, FileIdentity identity) throws IOException, InterruptedException {
        if (!isLarge(identity)) return new StreamHasher().hash(file, LinkOption.NOFOLLOW_LINKS);
        try {
            HashedFile hashed = ContentHasher.hash(file, ChunkLayout::standard, HashProgress.NONE);
            parts.hashes.keep(hashed.manifest());
            return hashed.content();
        } catch (IOException e) {
            if (FileIdentity.of(file, LinkOption.NOFOLLOW_LINKS).equals(identity)) throw e;
            return null;
        }
    }

    private static boolean isNews(PathRow row, PathEntry.File file) {
        return Stream.of(row.base().entry(), row.head().entry())
                .noneMatch(known ->
                        known instanceof PathEntry.File other && other.content().equals(file.content()));
    }

    private void keepBackPrivateFiles(Map<PathRow, Local> results) {
        Map<ContentId, String> news = new HashMap<>();
        results.forEach((row, result) -> {
            if (result.entry() instanceof PathEntry.File file && isNews(row, file))
                news.putIfAbsent(file.content(), row.path());
        });
        Function<String, @Nullable Obstacle> objections;
        try {
            objections = parts.review.objectionsTo(news)::get;
        } catch (IOException e) {
            objections = _ -> Obstacles.unreadable(e);
        }
        for (Map.Entry<PathRow, Local> result : results.entrySet()) {
            String path = result.getValue().entry() instanceof PathEntry.File file ? news.get(file.content()) : null;
            Obstacle obstacle = path == null ? null : objections.apply(path);
            if (obstacle != null)
                result.setValue(blocked(obstacle, result.getValue().identity()));
        }
    }

    private static Local blocked(Obstacle obstacle, FileIdentity identity) {
        return Local.blocked(obstacle, /* isFolder= */ false, identity);
    }

    private Path locate(PathRow row) {
        return PathNames.current().locate(parts.root, row.path());
    }

    @Override
    public void close() {
        Stream.of(small, large).forEach(lane -> lane.thread.interrupt());
        Stream.of(small, large).forEach(lane -> Threads.awaitEnd(lane.thread));
    }
}
