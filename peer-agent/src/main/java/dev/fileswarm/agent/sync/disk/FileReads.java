package dev.fileswarm.agent.sync.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.content.hash.ContentHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.HashedFile;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TimestampGuard;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.IgnoreRules;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.WorkFiles;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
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
import java.util.Optional;
import java.util.SequencedMap;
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

    /** Such a file is read once, for its hash, its review and its copy. A batch holds all of its own in memory. */
    private static final int MAX_HELD_BYTES = 16 << 10;

    /** Gets each result, on any thread. */
    public interface Listener {
        void hashed(PathRow asked, Local result);
    }

    /** Gets each file that may be published, before its result is told. Many threads call it. */
    public interface Keeper {
        /** Keeps an original if that is quick. A file is new if its path is not synced yet. */
        void keep(ContentId content, OriginalStore.Source source, FileBytes bytes, boolean isNew);
    }

    /**
     * What the reads use.
     *
     * @param isWriter whether a file may be published, and so needs a review and an original
     */
    public record Parts(
            Path root,
            SyncTiming timing,
            RecentChanges changes,
            PathReview review,
            Keeper originals,
            FileHashes hashes,
            BooleanSupplier isWriter) {}

    private final Parts parts;
    private final Listener listener;
    private final FolderDisks disks;
    private final Lane small = new Lane(MAX_BATCH);
    private final Lane large = new Lane(1);

    public FileReads(Parts parts, Listener listener) {
        this.parts = parts;
        this.listener = listener;
        this.disks = new FolderDisks(parts.root);
        Stream.of(small, large).forEach(lane -> lane.thread.start());
    }

    RecentChanges changes() {
        return parts.changes;
    }

    FolderDisks disks() {
        return disks;
    }

    boolean hasHadEvent(String path) {
        return parts.changes.restLeft(path, System.nanoTime()).isPresent();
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

    /** The reading of one file. */
    private final class Job {
        final PathRow row;
        final Path file;
        Local result = Local.UNSEEN;
        byte @Nullable [] bytes;

        Job(PathRow row) {
            this.row = row;
            this.file = PathNames.current().locate(parts.root, row.path());
        }

        FileBytes source() {
            byte[] held = bytes;
            return held == null ? FileBytes.of(file) : (into, offset) -> into.put(held, (int) offset, into.remaining());
        }
    }

    private final class Lane {
        private final int maxBatch;
        private final Thread thread =
                Thread.ofPlatform().daemon().name("hash synced files").unstarted(() -> Supervisor.run(this::run));

        @GuardedBy("this")
        private final SequencedMap<String, PathRow> queue = new LinkedHashMap<>();

        @GuardedBy("this")
        private final Map<String, PathRow> running = new HashMap<>();

        Lane(int maxBatch) {
            this.maxBatch = maxBatch;
        }

        synchronized void add(PathRow row) {
            if (!row.equals(running.get(row.path()))) queue.put(row.path(), row);
            notifyAll();
        }

        synchronized boolean isBusy() {
            return !queue.isEmpty() || !running.isEmpty();
        }

        private synchronized List<Job> take() throws InterruptedException {
            while (queue.isEmpty()) wait();
            List<Job> batch = new ArrayList<>();
            while (batch.size() < maxBatch && !queue.isEmpty()) {
                PathRow row = queue.pollFirstEntry().getValue();
                running.put(row.path(), row);
                batch.add(new Job(row));
            }
            return batch;
        }

        private void run() throws InterruptedException {
            while (true) {
                List<Job> done = List.of();
                try {
                    done = read(take(), this);
                } finally {
                    synchronized (this) {
                        running.clear();
                        done.forEach(job -> listener.hashed(job.row, job.result));
                    }
                }
            }
        }
    }

    private List<Job> read(List<Job> jobs, Lane lane) throws InterruptedException {
        IncompleteFiles incomplete = new IncompleteFiles();
        incomplete.expect(jobs.stream().map(job -> job.file));
        forEach(jobs, job -> job.result = tryRead(job, incomplete, lane));
        dropListedFiles(jobs);
        if (!parts.isWriter.getAsBoolean()) return jobs;
        keepBackPrivateFiles(jobs);
        keepOriginals(jobs);
        return jobs;
    }

    /** A line may have come since the files were examined. What was written after it must reach neither the originals nor the table. */
    private void dropListedFiles(List<Job> jobs) {
        IgnoreRules rules = new IgnoreRules(parts.root, ScanOptions.DEFAULT);
        for (Job job : jobs) {
            PathRow row = job.row;
            if (job.result.entry() == null || ScanOptions.isIgnoreFile(TreePaths.name(row.path()))) continue;
            try {
                if (rules.lists(
                        row.path(),
                        (row.head().exists() ? row.head() : row.base().revision()).isFolder()))
                    job.result = Local.UNSEEN;
            } catch (ScanException unusable) {
                job.result = Local.UNSEEN;
            }
        }
    }

    /** One thread tries all equal files, since the first of them may have changed by now. */
    private void keepOriginals(List<Job> jobs) throws InterruptedException {
        Map<ContentId, List<Runnable>> copies = new LinkedHashMap<>();
        for (Job job : jobs) {
            if (!(job.result.entry() instanceof PathEntry.File file) || job.row.isGuarded()) continue;
            copies.computeIfAbsent(file.content(), _ -> new ArrayList<>())
                    .add(() -> parts.originals.keep(
                            file.content(),
                            new OriginalStore.Source(job.file, job.result.identity()),
                            job.source(),
                            /* isNew= */ !job.row.isTracked()));
        }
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

    private Local tryRead(Job job, IncompleteFiles incomplete, Lane lane) throws InterruptedException {
        try {
            return read(job, incomplete, lane);
        } catch (IOException e) {
            if (Thread.interrupted()) throw new InterruptedException("the sync has ended");
            return e instanceof NoSuchFileException
                    ? Local.UNSEEN
                    : blocked(Obstacles.unreadable(e), job.row.disk().identity());
        }
    }

    private Local read(Job job, IncompleteFiles incomplete, Lane lane) throws IOException, InterruptedException {
        PathRow row = job.row;
        Path file = job.file;
        FileStatus status = FileStatus.of(file, LinkOption.NOFOLLOW_LINKS);
        FileIdentity identity = status.identity();
        if (status.kind() != FileStatus.Kind.FILE) return Local.UNSEEN;
        boolean isLog = WorkFiles.isLog(file);
        if (isLog && !row.isTracked() && !WorkFiles.isPendingLog(file)) return Local.UNSEEN; // it is left out by now
        boolean hasRested = awaitRest(row, identity);
        Optional<String> sign = hasRested ? incomplete.reasonFor(file) : Optional.of(CHANGING);
        Optional<String> unfinished = sign.filter(_ -> !hasRested || !parts.review.allowsUnfinished(row.path()));
        // No allowance publishes a database without its transactions.
        if (isLog || (sign.isPresent() && WorkFiles.hasPendingLog(file)))
            unfinished = Optional.of(WorkFiles.PENDING_LOG);
        if (unfinished.isPresent())
            return blocked(
                    Obstacle.OfDisk.UNFINISHED.with(unfinished.get()),
                    row.disk().identity());
        if (isLarge(identity) && lane.equals(small)) return Local.unread(identity);
        TimestampGuard guard = new TimestampGuard();
        guard.note(identity);
        TimeUnit.NANOSECONDS.sleep(guard.delay(Instant.now()).toNanos());

        ContentId content = hash(job, identity);
        if (content == null || !FileIdentity.of(file, LinkOption.NOFOLLOW_LINKS).equals(identity))
            return blocked(Obstacle.OfDisk.UNFINISHED.with(CHANGING), identity);
        boolean isExecutable = disks.keptAt(row.path(), status).modes()
                ? status.isExecutable()
                : (row.base().exists() ? row.base().entry() : row.head().entry()) instanceof PathEntry.File known
                        && known.isExecutable();
        PathEntry.File entry =
                new PathEntry.File(content, isExecutable, PathEntry.File.timeOf(identity.modifiedNanos()));
        if (row.base().exists() && !identity.equals(row.base().identity()))
            parts.review.noteSharedFile(row.path(), file, status, row.base().identity());
        Optional<Obstacle> objection = parts.isWriter.getAsBoolean() && isNews(row, entry)
                ? parts.review.objectionTo(row.path(), !row.isTracked(), file, status, job.bytes)
                : Optional.empty();
        return objection.map(obstacle -> blocked(obstacle, identity)).orElse(Local.of(entry, identity));
    }

    /** Waits for a moment if that is enough, and returns whether the file has rested. */
    private boolean awaitRest(PathRow row, FileIdentity identity) throws InterruptedException {
        // A file server's clock may be ahead.
        long ageNanos = Math.abs(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - identity.changedNanos());
        long leftNanos = parts.changes
                .restLeft(row.path(), System.nanoTime())
                .orElse(parts.timing.quiet().toNanos() - ageNanos);
        // An earlier time may be the first sign of a restore, whose other signs have to come before the file is
        // published.
        if (identity.modifiedNanos() < row.base().identity().modifiedNanos())
            leftNanos = Math.max(leftNanos, parts.timing.quiet().toNanos() - ageNanos);
        if (leftNanos > parts.timing.quiet().toNanos()) return false;
        TimeUnit.NANOSECONDS.sleep(leftNanos);
        return true;
    }

    /** Returns null if the file has changed meanwhile. */
    private @Nullable ContentId hash(Job job, FileIdentity identity) throws IOException, InterruptedException {
        Path file = job.file;
        if (identity.sizeBytes() <= MAX_HELD_BYTES) {
            byte[] bytes = new byte[(int) identity.sizeBytes()];
            try {
                SteadyFile.readOnce(file, ByteBuffer.wrap(bytes), 0);
            } catch (EOFException shortened) {
                return null;
            }
            job.bytes = bytes;
            StreamHasher hasher = new StreamHasher();
            hasher.update(bytes, 0, bytes.length);
            return hasher.finish();
        }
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

    private void keepBackPrivateFiles(List<Job> jobs) {
        Map<ContentId, String> news = new HashMap<>();
        for (Job job : jobs) {
            if (job.result.entry() instanceof PathEntry.File file && isNews(job.row, file))
                news.putIfAbsent(file.content(), job.row.path());
        }
        Function<String, @Nullable Obstacle> objections;
        try {
            objections = parts.review.objectionsTo(news)::get;
        } catch (IOException e) {
            objections = _ -> Obstacles.unreadable(e);
        }
        for (Job job : jobs) {
            String path = job.result.entry() instanceof PathEntry.File file ? news.get(file.content()) : null;
            Obstacle obstacle = path == null ? null : objections.apply(path);
            if (obstacle != null) job.result = blocked(obstacle, job.result.identity());
        }
    }

    private static Local blocked(Obstacle obstacle, FileIdentity identity) {
        return Local.blocked(obstacle, /* isFolder= */ false, identity);
    }

    @Override
    public void close() {
        Stream.of(small, large).forEach(lane -> lane.thread.interrupt());
        Stream.of(small, large).forEach(lane -> Threads.awaitEnd(lane.thread));
    }
}
