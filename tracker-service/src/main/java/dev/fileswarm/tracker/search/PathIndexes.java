package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.artifact.TagVersion;
import dev.fileswarm.tracker.search.ChangeOverlay.Indexed;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Keeps one index for each artifact, within a third of the heap. One thread builds them, so that a processor stays free. Thread-safe.
 *
 * <p>The index of a chain is not built for each version. A search lays the changes since the last search over it, and does not wait while the
 * listing of a new checkpoint is indexed.
 */
@Component
class PathIndexes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PathIndexes.class);
    private static final long BUDGET_BYTES = Runtime.getRuntime().maxMemory() / 3;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private final Map<ArtifactId, Slot> slots = new ConcurrentHashMap<>();
    private final ExecutorService builder = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("path-indexer").daemon().factory());
    private final ListingStore store;
    private final ChangeOverlay overlay;

    /**
     * The index that was built from a listing, which is empty if it had no room, or if no listing leads to a change.
     *
     * @param origin names the listing, and says whether changes lie over it
     */
    private record Slot(String origin, Future<Optional<PathIndex>> index, Follower follower) {
        boolean isBuilt() {
            return index.state() == Future.State.SUCCESS && index.resultNow().isPresent();
        }

        /** A slot that fits no listing, so that the next request builds it again. */
        Slot outdated() {
            return new Slot("outdated", index, follower);
        }
    }

    /** Holds the index that was last built or searched, and takes it along its chain. */
    private final class Follower {
        private volatile @Nullable Indexed last;

        synchronized void set(TagVersion version, @Nullable PathIndex index) {
            last = index == null ? null : new Indexed(version.number(), version.tree(), index);
        }

        /** Drops an index that cannot reach the version. */
        synchronized Optional<PathIndex> at(TagVersion version) {
            Optional<PathIndex> moved = Optional.ofNullable(last)
                    .flatMap(from -> from.tree().equals(version.tree())
                            ? Optional.of(from.index())
                            : overlay.move(from, version, roomBytes()));
            set(version, moved.orElse(null));
            return moved;
        }

        long memoryBytes() {
            Indexed known = last;
            return known == null ? 0 : known.index().memoryBytes();
        }
    }

    PathIndexes(ListingStore store, ChangeOverlay overlay) {
        this.store = store;
        this.overlay = overlay;
    }

    /** The folders' indexes, in the same order. Leaves out a folder without a listing, and one whose index is not ready in time. */
    Map<SharedFolder, PathIndex> of(List<SharedFolder> folders) {
        long deadlineNanos = System.nanoTime() + LONGEST_WAIT.toNanos();
        Map<SharedFolder, PathIndex> ready = new LinkedHashMap<>();
        request(folders).forEach((folder, slot) -> {
            SharedFolder.Source source = Objects.requireNonNull(folder.source());
            (source.version().isChange() ? follow(source, slot, deadlineNanos) : await(slot, deadlineNanos))
                    .ifPresent(index -> ready.put(folder, index));
        });
        return ready;
    }

    private Optional<PathIndex> follow(SharedFolder.Source source, Slot slot, long deadlineNanos) {
        boolean wasBuilt = slot.isBuilt();
        return slot.follower().at(source.version()).or(() -> {
            if (wasBuilt) slots.replace(source.version().artifact(), slot, slot.outdated());
            Slot next = wasBuilt ? request(source) : slot;
            return await(next, deadlineNanos).flatMap(_ -> next.follower().at(source.version()));
        });
    }

    /** Takes a chain's index to its newest version in the background, before the changes that lead there are pruned. */
    void catchUp(Supplier<SharedFolder> newest) {
        var _ = builder.submit(() -> {
            SharedFolder.Source source = newest.get().source();
            if (source == null || !source.version().isChange()) return;
            Slot slot = slots.get(source.version().artifact());
            if (slot != null && slot.follower().at(source.version()).isPresent()) return;
            if (slot != null && slot.index().isDone())
                slots.replace(source.version().artifact(), slot, slot.outdated());
            request(source);
        });
    }

    /** Drops all other indexes, and starts to build the missing ones. Those that had no room get another try. */
    void keepOnly(List<SharedFolder> folders) {
        slots.keySet()
                .retainAll(folders.stream()
                        .filter(folder -> folder.source() != null)
                        .map(SharedFolder::artifact)
                        .collect(Collectors.toSet()));
        slots.replaceAll((_, slot) -> slot.index().isDone() && !slot.isBuilt() ? slot.outdated() : slot);
        request(folders);
    }

    private Map<SharedFolder, Slot> request(List<SharedFolder> folders) {
        Map<SharedFolder, Slot> requested = new LinkedHashMap<>();
        for (SharedFolder folder : folders) {
            if (folder.source() != null) requested.put(folder, request(folder.source()));
        }
        return requested;
    }

    private Slot request(SharedFolder.Source source) {
        return slots.compute(source.version().artifact(), (_, known) -> slotFor(source, known));
    }

    private Slot slotFor(SharedFolder.Source source, @Nullable Slot known) {
        String origin = (source.version().isChange() ? "changes over " : "")
                + (source.listing() == null
                        ? "an earlier listing"
                        : source.listing().digest());
        if (known != null) {
            if (known.origin().equals(origin) && known.index().state() != Future.State.FAILED) return known;
            known.index().cancel(false);
        }
        Follower follower = known != null && source.version().isChange() ? known.follower() : new Follower();
        return new Slot(origin, builder.submit(() -> build(source, follower)), follower);
    }

    private Optional<PathIndex> build(SharedFolder.Source source, Follower follower) {
        TagVersion version = source.version();
        ArtifactId id = version.artifact();
        Optional<PathIndex> index = version.isChange()
                ? overlay.build(version, roomBytes())
                : PathIndex.build(
                        id.toString(),
                        store.read(Objects.requireNonNull(source.listing())).orElseThrow(),
                        roomBytes());
        if (index.isPresent()) follower.set(version, index.get());
        else if (source.listing() != null && follower.memoryBytes() == 0)
            LOG.warn("Searches leave out {}, because their index is full. Give the tracker a larger heap.", id);
        return index;
    }

    private long roomBytes() {
        return BUDGET_BYTES
                - slots.values().stream()
                        .mapToLong(slot -> slot.follower().memoryBytes())
                        .sum();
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
