package dev.fileswarm.agent.history;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.Sleeper;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.service.history.HomeUsage;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which files have an original in the {@link OriginalStore}, and copies them when the agent is at rest.
 *
 * <p>In a <em>round</em>, each {@link Holder} lists its files. They get the room in the order of their {@link Need}, and then the most
 * recently changed first. A file that does not fit leaves the room to smaller ones. The round deletes all other originals, and then copies
 * what is missing. A round is due whenever a holder has changed.
 *
 * <p>One thread of its own does all this. While folders change or files travel, it works a twentieth of the time.
 */
public final class Protector implements AutoCloseable {
    /** The most small files that have an original, and the most large ones. Each takes memory and an inode. */
    static final int MAX_FILES = (int) Math.min(100_000, Runtime.getRuntime().maxMemory() / 4_000);

    private static final Logger log = LoggerFactory.getLogger(Protector.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int MAX_BUSY_TICKS = 20;
    private static final long SLICE_NANOS = TICK.toNanos() / 20;

    /** A member that fetches many files pauses while it places them. A pause shorter than this still counts as busy. */
    private static final long MAX_LULL_NANOS = Duration.ofSeconds(5).toNanos();

    /** The pause after a round for each file that it has listed. Listing takes about a twentieth of that. */
    private static final long PAUSE_NANOS_PER_FILE = 100_000;

    /** While some files have no room, the other machines' reports may change their order. */
    private static final long ROUTINE_NANOS = Duration.ofMinutes(5).toNanos();

    /** A save or a download copies its files before a holder lists them. */
    private static final Duration GRACE = Duration.ofSeconds(20);

    /** Rounds leave a tenth of the room to the next saves, and at most this. */
    private static final long MAX_SLACK_BYTES = 64 << 20;

    private static final long MIN_BUSY_BYTES = 64 << 10;
    private static final Comparator<Wanted> BY_NEED = Comparator.comparing(Wanted::need)
            .thenComparingLong(
                    file -> file.source() == null ? 0 : file.source().identity().modifiedNanos());

    /** The claims to room, the weakest first. */
    public enum Need {
        /** Another machine has the file, and its history keeps it. */
        SHARED,
        ONLY_HERE,
        /** The user has changed the file, and no version has superseded it yet. */
        OVERWRITTEN
    }

    /** A file that should have an original. Without a source, an original can stay, but cannot be made. */
    public record Wanted(OriginalStore.Key key, Need need, OriginalStore.@Nullable Source source) {}

    /** A folder whose files its user may overwrite. */
    public interface Holder {
        ArtifactId artifact();

        Path folder();

        /** Differs whenever the list may have changed. Reads no file. */
        Object revision();

        /** Lists each file that a version names, or is about to. A failure leaves the artifact's originals as they are. */
        void list(Consumer<Wanted> files) throws IOException, InterruptedException;
    }

    private final OriginalStore originals;
    private final Supplier<Stream<Holder>> copies;
    private final LongSupplier trafficBytes;
    private final Clock clock;
    private final Sleeper sleeper;
    private final List<Holder> followed = new CopyOnWriteArrayList<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("keep originals").unstarted(() -> Supervisor.run(this::run));
    private volatile List<HomeUsage.Unprotected> unprotected = List.of();

    private List<Object> seenRevisions = List.of();
    private long seenBytes;
    private boolean isDue = true;
    private boolean lacksRoom;
    private int busyTicks;
    private long nextRoundNanos;
    private long sliceNanos;
    private long busyNanos;

    /**
     * @param copies the holders beside those that are {@linkplain #follow followed}
     * @param trafficBytes grows with the agent's transfers
     */
    public Protector(
            OriginalStore originals,
            Supplier<Stream<Holder>> copies,
            LongSupplier trafficBytes,
            Clock clock,
            Sleeper sleeper) {
        this.originals = originals;
        this.copies = copies;
        this.trafficBytes = trafficBytes;
        this.clock = clock;
        this.sleeper = sleeper;
        this.nextRoundNanos = clock.nanos();
        this.busyNanos = clock.nanos() - MAX_LULL_NANOS;
    }

    /** Call this once all stored syncs are followed, since a round deletes the originals that have no holder. */
    public void start() {
        thread.start();
    }

    public void follow(Holder holder) {
        followed.add(holder);
    }

    public void stopFollowing(Holder holder) {
        followed.remove(holder);
    }

    /** The files that only this machine has and that have no original, as the last round found them. */
    public List<HomeUsage.Unprotected> unprotected() {
        return unprotected;
    }

    private void run() throws InterruptedException {
        while (true) {
            try {
                tick();
            } catch (IOException e) {
                log.debug("the originals are not up to date: {}", e.toString());
            }
        }
    }

    /** Waits for a moment, and then runs a round if one is due. */
    void tick() throws IOException, InterruptedException {
        sleeper.sleep(TICK);
        if (originals.usedBytes() > 0 && originals.usedBytes() > originals.limitBytes()) giveWay();
        boolean isBusy = isBusy();
        isDue |= lacksRoom && clock.nanos() - nextRoundNanos > ROUTINE_NANOS;
        busyTicks = isBusy ? busyTicks + 1 : 0;
        if (!isDue || (isBusy && busyTicks < MAX_BUSY_TICKS) || clock.nanos() - nextRoundNanos < 0) return;
        isDue = false;
        copyMissing(choose(list()));
    }

    /** The store may have no order yet, as after a start, and would then delete an overwritten file's only copy before any other. */
    private void giveWay() throws IOException, InterruptedException {
        originals.rank(choose(list()).stream().map(Wanted::key).toList());
        originals.giveWay(0);
        isDue = true;
    }

    /** A sync answers for what was downloaded into its folder. */
    private List<Holder> holders() {
        Stream<Holder> outside = copies.get()
                .filter(copy -> followed.stream()
                        .noneMatch(sync -> sync.artifact().equals(copy.artifact())
                                && copy.folder().startsWith(sync.folder())));
        return Stream.concat(followed.stream(), outside).toList();
    }

    /** Whether a folder has changed or files have travelled since the last call. */
    private boolean isBusy() {
        List<Object> revisions = holders().stream().map(Holder::revision).toList();
        long bytes = trafficBytes.getAsLong();
        boolean hasChanged = !revisions.equals(seenRevisions);
        boolean isBusy = hasChanged || bytes - seenBytes > MIN_BUSY_BYTES;
        seenRevisions = revisions;
        seenBytes = bytes;
        isDue |= hasChanged;
        if (isBusy) busyNanos = clock.nanos();
        return isBusy;
    }

    /** The most needed files, and the originals that no holder has judged. */
    private record Listing(List<Wanted> mostNeededFirst, Set<OriginalStore.Key> spared) {}

    private Listing list() throws InterruptedException {
        nextRoundNanos = clock.nanos();
        Instant recent = clock.now().minus(GRACE);
        Set<OriginalStore.Key> unnamed = new HashSet<>(originals.keys());
        Set<Path> unlisted = new HashSet<>();
        PriorityQueue<Wanted> small = new PriorityQueue<>(BY_NEED);
        PriorityQueue<Wanted> large = new PriorityQueue<>(BY_NEED);
        List<HomeUsage.Unprotected> found = new ArrayList<>();
        for (Holder holder : holders()) {
            LongSummaryStatistics sizes = new LongSummaryStatistics();
            try {
                holder.list(file -> {
                    long sizeBytes = file.key().content().sizeBytes();
                    nextRoundNanos += PAUSE_NANOS_PER_FILE;
                    if (sizeBytes == 0) return;
                    if (file.need() == Need.ONLY_HERE && !originals.has(file.key())) sizes.accept(sizeBytes);
                    PriorityQueue<Wanted> peers = sizeBytes > OriginalStore.MAX_SMALL_BYTES ? large : small;
                    peers.add(file);
                    if (peers.size() > MAX_FILES) peers.remove();
                });
            } catch (IOException | UncheckedIOException e) {
                log.debug("the files of {} are not listed: {}", holder.folder(), e.toString());
                unlisted.add(originals.folderOf(holder.artifact()));
            }
            if (sizes.getCount() > 0)
                found.add(new HomeUsage.Unprotected(holder.folder().toString(), sizes.getCount(), sizes.getSum()));
        }
        unprotected = List.copyOf(found);

        List<Wanted> wanted = Stream.concat(small.stream(), large.stream())
                .sorted(BY_NEED.reversed())
                .toList();
        wanted.forEach(file -> unnamed.remove(file.key()));
        Set<OriginalStore.Key> spared = new HashSet<>();
        for (OriginalStore.Key key : unnamed) {
            boolean isUnlisted = unlisted.contains(key.folder().getParent());
            boolean isRecent = !isUnlisted && originals.isNewerThan(key, recent);
            isDue |= isRecent;
            if (isUnlisted || isRecent) spared.add(key);
            else originals.remove(key);
        }
        return new Listing(wanted, spared);
    }

    /** Deletes the originals that have no room, and returns the files that have. */
    private List<Wanted> choose(Listing listing) throws IOException {
        lacksRoom = false;
        if (listing.mostNeededFirst().isEmpty()) return List.of();
        long limitBytes = originals.limitBytes();
        long leftBytes = limitBytes
                - Math.min(MAX_SLACK_BYTES, limitBytes / 10)
                - listing.spared().stream()
                        .mapToLong(OriginalStore.Key::costBytes)
                        .sum();
        SequencedMap<OriginalStore.Key, Wanted> chosen = new LinkedHashMap<>();
        for (Wanted file : listing.mostNeededFirst()) {
            OriginalStore.Key key = file.key();
            boolean isKept = originals.has(key);
            if (chosen.containsKey(key)) continue;
            if (key.costBytes() > leftBytes && !(isKept && file.need() == Need.OVERWRITTEN)) {
                lacksRoom = true;
                isDue |= isKept; // the next round counts the file as unprotected
                if (isKept) originals.remove(key);
            } else if (isKept || (file.source() != null && file.source().isUnchanged())) {
                leftBytes -= key.costBytes();
                chosen.put(key, file);
            }
        }
        return List.copyOf(chosen.values());
    }

    /** Stops early if a holder has changed, since its newest files come first. */
    private void copyMissing(List<Wanted> chosen) throws InterruptedException {
        boolean hasCopied = false;
        boolean wasDue = isDue;
        isDue = false;
        sliceNanos = clock.nanos();
        for (Wanted file : chosen) {
            if (Thread.interrupted()) throw new InterruptedException("copying originals");
            OriginalStore.Source source = file.source();
            if (hasCopied && isDue && clock.nanos() - nextRoundNanos >= 0) break;
            if (source == null || originals.has(file.key()) || !source.isUnchanged()) continue;
            hasCopied |= originals.tryClone(file.key(), source)
                    || originals.tryCopy(file.key(), (into, offset) -> {
                        yieldIfBusy();
                        SteadyFile.readOnce(source.file(), into, offset);
                    });
        }
        originals.rank(chosen.stream().map(Wanted::key).toList());
        isDue |= wasDue || hasCopied;
    }

    private void yieldIfBusy() throws InterruptedIOException {
        if (clock.nanos() - sliceNanos < SLICE_NANOS) return;
        try {
            if (isBusy() || clock.nanos() - busyNanos < MAX_LULL_NANOS) sleeper.sleep(TICK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("copying an original");
        }
        sliceNanos = clock.nanos();
    }

    /** An agent may end with its last sync or watch, before another round. */
    @Override
    public void close() throws IOException {
        thread.interrupt();
        Threads.awaitEnd(thread);
        originals.retain(holders().stream().map(Holder::artifact));
    }
}
