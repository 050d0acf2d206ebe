package dev.fileswarm.agent.sync.remote;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.byid.PlainFile;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.RecentFiles;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sync.disk.Obstacles;
import dev.fileswarm.agent.sync.disk.Staging;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.plan.Sources;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the contents that a sync wants into its {@link Staging}: from this machine if it has them, and otherwise from other members. A few
 * small files never wait for many or large ones.
 *
 * <p>The sync's thread calls the public methods. Each transfer has a thread of its own.
 */
@NullMarked
public final class SyncFetches implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SyncFetches.class);
    private static final FileAttribute<?>[] PLAIN = FileAccess.current().initialPermissions(0666);
    private static final int MAX_URGENT_FILES = 16;

    /**
     * What the fetches use.
     *
     * @param isInFolder whether the folder has a content under some path; called on the sync's thread
     * @param local finds a content on this machine, given that answer
     * @param similar lists the files that a content is to replace
     * @param onChange hears of each content whose supply has changed, on any thread
     */
    public record Parts(
            Staging staging,
            SyncTiming timing,
            Clock clock,
            DiskRoom room,
            HistoryStore history,
            Predicate<ContentId> isInFolder,
            BiFunction<ContentId, Boolean, Stream<FileBytes>> local,
            Function<ContentId, List<Path>> similar,
            Consumer<ContentId> onChange) {}

    private final class Want {
        private final AtomicLong countedBytes;
        volatile Sources.Supply supply = Sources.Supply.COMING;

        /** Since when it has had no source. */
        volatile long lostNanos;

        volatile boolean isRunning;
        volatile boolean isInFolder;
        volatile @Nullable Future<?> transfer;

        Want(ContentId content) {
            countedBytes = new AtomicLong(content.sizeBytes());
            comingBytes.addAndGet(content.sizeBytes());
        }

        /** Call this when it is no longer coming. A second call does nothing. */
        void uncount() {
            comingBytes.addAndGet(-countedBytes.getAndSet(0));
        }
    }

    private final Parts parts;
    private final Staging staging;
    private final Map<ContentId, Want> wants = new ConcurrentHashMap<>();
    private final Set<ContentId> queued = new LinkedHashSet<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore batches = new Semaphore(2, /* fair= */ true);
    private final Semaphore largeFiles = new Semaphore(3, /* fair= */ true);
    private final AtomicInteger running = new AtomicInteger();
    /** The size of the contents that are coming. */
    private final AtomicLong comingBytes = new AtomicLong();

    private volatile @Nullable FileFetch latest;

    public SyncFetches(Parts parts) {
        this.parts = parts;
        this.staging = parts.staging;
    }

    public Sources.Supply want(ContentId content) {
        if (content.sizeBytes() == 0) return Sources.Supply.READY;
        Want want = wants.get(content);
        if (want != null && (want.supply != Sources.Supply.READY || staging.has(content))) return want.supply;
        wants.put(content, new Want(content));
        queued.add(content);
        return Sources.Supply.COMING;
    }

    /** A content that has arrived, and is not placed yet. */
    public Optional<FileBytes> find(ContentId content) {
        Want want = wants.get(content);
        return want != null && want.supply == Sources.Supply.READY && staging.has(content)
                ? Optional.of(FileBytes.of(staging.fileOf(content)))
                : Optional.empty();
    }

    public void placed(ContentId content) {
        if (!staging.has(content)) drop(content);
    }

    private void drop(ContentId content) {
        Optional.ofNullable(wants.remove(content)).ifPresent(Want::uncount);
    }

    /** Drops what no row wants any more, and tries the contents again that have had no source or no room. */
    public void review(Predicate<ContentId> isWanted) throws IOException {
        for (Map.Entry<ContentId, Want> entry : List.copyOf(wants.entrySet())) {
            Want want = entry.getValue();
            boolean isLarge = !FileFetch.isSmall(entry.getKey());
            if (want.isRunning && !isLarge) continue;
            if (!isWanted.test(entry.getKey())) {
                Optional.ofNullable(want.transfer)
                        .ifPresent(transfer -> transfer.cancel(/* mayInterruptIfRunning= */ true));
                drop(entry.getKey());
                queued.remove(entry.getKey());
                Files.deleteIfExists(staging.fileOf(entry.getKey()));
            } else if (!want.isRunning && want.supply != Sources.Supply.READY) {
                queued.add(entry.getKey());
            }
        }
    }

    /** How much of the contents that are coming has yet to arrive. Thread-safe. */
    public long missingBytes() {
        return Math.max(
                0,
                comingBytes.get()
                        - Optional.ofNullable(latest)
                                .map(FileFetch::bytesUnderWay)
                                .orElse(0L));
    }

    public boolean isIdle() {
        return wants.isEmpty() && running.get() == 0;
    }

    /** Starts the transfers of what was asked for since the last call. */
    public void dispatch(FileFetch fetch) {
        latest = fetch;
        for (ContentId content : queued) {
            Want want = Objects.requireNonNull(wants.get(content));
            want.isRunning = true;
            want.isInFolder = parts.isInFolder.test(content);
        }
        Map<Boolean, List<ContentId>> bySize = queued.stream().collect(Collectors.partitioningBy(FileFetch::isSmall));
        queued.clear();
        List<ContentId> small = Objects.requireNonNull(bySize.get(true));
        Semaphore turns = small.size() > MAX_URGENT_FILES ? batches : new Semaphore(1);
        if (!small.isEmpty()) threads.execute(() -> runInTurn(small, turns, missing -> fetchSmall(missing, fetch)));
        for (ContentId content : Objects.requireNonNull(bySize.get(false)))
            Objects.requireNonNull(wants.get(content)).transfer =
                    threads.submit(() -> runInTurn(List.of(content), largeFiles, _ -> fetchLarge(content, fetch)));
    }

    private interface Transfer {
        void run(List<ContentId> missing) throws AgentException, IOException, InterruptedException;
    }

    private void runInTurn(List<ContentId> contents, Semaphore turns, Transfer transfer) {
        running.incrementAndGet();
        Sources.Supply ofTheRest = Sources.Supply.NO_SOURCE;
        try {
            turns.acquire();
            try {
                ofTheRest = run(contents, transfer);
            } finally {
                turns.release();
            }
        } catch (AgentException | IOException | RuntimeException e) {
            if (e instanceof IOException ofDisk && Obstacles.isFullDisk(ofDisk)) ofTheRest = Sources.Supply.NO_ROOM;
            log.info("synced files have not arrived: {}", e.toString());
        } catch (InterruptedException dropped) {
            Thread.currentThread().interrupt();
        }
        for (ContentId content : contents) end(content, ofTheRest);
        running.decrementAndGet();
    }

    /** Returns the supply of the contents that have not arrived. */
    private Sources.Supply run(List<ContentId> contents, Transfer transfer)
            throws AgentException, IOException, InterruptedException {
        Path folder = staging.create();
        List<ContentId> fitting = new ArrayList<>();
        long neededBytes = contents.stream().mapToLong(ContentId::sizeBytes).sum();
        Optional<RecentFiles> _ = parts.history.giveWay(folder, neededBytes, /* mayTakeRecent= */ false);
        long spareBytes = parts.room.spareBytes(folder);
        for (ContentId content : contents.stream()
                .sorted(Comparator.comparingLong(ContentId::sizeBytes))
                .toList()) {
            if (isLeftIntact(content)) end(content, Sources.Supply.READY);
            else if (!FileFetch.isSmall(content) || (spareBytes -= content.sizeBytes()) >= 0) fitting.add(content);
            else end(content, Sources.Supply.NO_ROOM);
        }
        List<ContentId> missing = new ArrayList<>();
        for (ContentId content : fitting) {
            if (!copyLocally(content)) missing.add(content);
        }
        if (!missing.isEmpty()) transfer.run(missing);
        return Sources.Supply.NO_SOURCE;
    }

    /** A file of an earlier run was not synced, and may have a second name in the user's folder. */
    private boolean isLeftIntact(ContentId content) throws IOException {
        Path file = staging.fileOf(content);
        if (!Files.exists(file)) return false;
        if (FileInspector.current().linkCount(file) == 1
                && staging.has(content)
                && FileBytes.of(file).has(content)) return true;
        Files.delete(file);
        return false;
    }

    private boolean copyLocally(ContentId content) throws IOException {
        Want want = wants.get(content);
        List<FileBytes> places =
                parts.local.apply(content, want != null && want.isInFolder).toList();
        if (places.isEmpty()) return false;
        Path draft = Files.createFile(staging.newDraft(), PLAIN);
        try (DiskRoom.Claim _ = parts.room.claim(
                staging.folder(), () -> content.sizeBytes() - draft.toFile().length())) {
            if (!FileBytes.extract(places.stream(), content, draft)) return false;
            arrived(content, draft);
            return true;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void fetchSmall(List<ContentId> contents, FileFetch fetch) throws IOException, InterruptedException {
        fetch.tryFetch(contents.stream()
                .map(content ->
                        new PlainFile(content, staging.fileOf(content), () -> end(content, Sources.Supply.READY))));
    }

    private void fetchLarge(ContentId content, FileFetch fetch)
            throws AgentException, IOException, InterruptedException {
        Path target = staging.folder().resolve("large-" + content);
        LeftFile left = LeftFile.of(staging.folder(), String.valueOf(target.getFileName()), content);
        long leftBytes = left.exists() ? left.receivedBytes() : 0;
        try (DiskRoom.Claim _ = parts.room.claim(
                staging.folder(), () -> content.sizeBytes() - Math.max(leftBytes, fetch.receivedBytes(content)))) {
            fetch.fetchLarge(content, target, parts.similar.apply(content), file -> arrived(content, file));
        }
    }

    private void arrived(ContentId content, Path file) throws IOException {
        DurableFiles.renameUnsynced(file, staging.fileOf(content));
        end(content, Sources.Supply.READY);
    }

    private void end(ContentId content, Sources.Supply outcome) {
        Want want = wants.get(content);
        if (want == null || !want.isRunning) return;
        Sources.Supply former = want.supply;
        boolean wasLost = former == Sources.Supply.NO_SOURCE || former == Sources.Supply.GONE;
        long nowNanos = parts.clock.nanos();
        if (!wasLost) want.lostNanos = nowNanos;
        boolean isGone = outcome == Sources.Supply.NO_SOURCE && nowNanos - want.lostNanos >= parts.timing.minuteNanos();
        want.supply = isGone ? Sources.Supply.GONE : outcome;
        want.uncount();
        want.isRunning = false;
        if (want.supply != former) parts.onChange.accept(content);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
