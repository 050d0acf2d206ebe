package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.ArtifactId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Keeps one index for each artifact, within a third of the heap. One thread builds them, so that a processor stays free. Thread-safe. */
@Component
class PathIndexes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PathIndexes.class);
    private static final long BUDGET_BYTES = Runtime.getRuntime().maxMemory() / 3;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private final Map<ArtifactId, Slot> slots = new ConcurrentHashMap<>();
    private final ExecutorService builder = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("path-indexer").daemon().factory());
    private final ListingStore store;

    /** The index of a listing, which is empty if it had no room. */
    private record Slot(String digest, Future<Optional<PathIndex>> index) {
        Optional<PathIndex> built() {
            return index.state() == Future.State.SUCCESS ? index.resultNow() : Optional.empty();
        }
    }

    PathIndexes(ListingStore store) {
        this.store = store;
    }

    /** The folders' indexes, in the same order. Leaves out a folder without a listing, and one whose index is not ready in time. */
    Map<SharedFolder, PathIndex> of(List<SharedFolder> folders) {
        long deadlineNanos = System.nanoTime() + LONGEST_WAIT.toNanos();
        Map<SharedFolder, PathIndex> ready = new LinkedHashMap<>();
        request(folders)
                .forEach((folder, slot) -> await(slot, deadlineNanos).ifPresent(index -> ready.put(folder, index)));
        return ready;
    }

    /** Drops all other indexes, and starts to build the missing ones. Those that had no room get another try. */
    void keepOnly(List<SharedFolder> folders) {
        slots.keySet()
                .retainAll(folders.stream()
                        .filter(folder -> folder.listing() != null)
                        .map(SharedFolder::artifact)
                        .collect(Collectors.toSet()));
        slots.values().removeIf(slot -> slot.index().isDone() && slot.built().isEmpty());
        request(folders);
    }

    private Map<SharedFolder, Slot> request(List<SharedFolder> folders) {
        Map<SharedFolder, Slot> requested = new LinkedHashMap<>();
        for (SharedFolder folder : folders) {
            ListingStore.Head listing = folder.listing();
            if (listing != null)
                requested.put(folder, slots.compute(folder.artifact(), (id, known) -> slotFor(id, listing, known)));
        }
        return requested;
    }

    private Slot slotFor(ArtifactId id, ListingStore.Head listing, @Nullable Slot known) {
        if (known != null) {
            if (known.digest().equals(listing.digest()) && known.index().state() != Future.State.FAILED) return known;
            known.index().cancel(false);
        }
        return new Slot(listing.digest(), builder.submit(() -> build(id, listing)));
    }

    private Optional<PathIndex> build(ArtifactId id, ListingStore.Head listing) {
        byte[] packed = store.read(listing).orElseThrow();
        long usedBytes = slots.values().stream()
                .flatMap(slot -> slot.built().stream())
                .mapToLong(PathIndex::memoryBytes)
                .sum();
        Optional<PathIndex> index = PathIndex.build(id.toString(), packed, BUDGET_BYTES - usedBytes);
        if (index.isEmpty())
            LOG.warn("Searches leave out {}, because their index is full. Give the tracker a larger heap.", id);
        return index;
    }

    private static Optional<PathIndex> await(Slot slot, long deadlineNanos) {
        try {
            return slot.index().get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            LOG.debug("A search goes on without an index", e);
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        builder.shutdownNow();
    }
}
