package dev.fileswarm.agent.download.byid;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches up to {@link FilesRequest#MAX_FILES} small files from all links of a swarm, and ends when no link has any of the rest.
 *
 * <p>Each link has several threads. Each thread asks for one batch at a time, and writes and verifies its files as they arrive. That
 * pipelines the requests, and writes in parallel. {@link Batches} makes the decisions, under this object's lock.
 */
final class SmallFileFetch {
    private static final int THREADS_PER_LINK = 8;
    private static final Duration FIRST_LIST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_LIST_PAUSE = Duration.ofMillis(500);

    /** Less than this has arrived before a second peer could help. */
    private static final long MIN_LISTED_BYTES = 1 << 20;

    /** While nothing arrives, the tracker is asked for further holders this often. Machines that fetch the same files call by themselves. */
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(2);

    private final FileSwarm swarm;
    private final List<WantedFile> files;
    private final long totalBytes;
    private final Semaphore changes = new Semaphore(0);

    @GuardedBy("this")
    private final Batches<FileLink> batches;

    @GuardedBy("this")
    private @Nullable Exception failure;

    SmallFileFetch(FileSwarm swarm, List<WantedFile> files) {
        this.swarm = swarm;
        this.files = files;
        long[] sizes = files.stream().mapToLong(file -> file.id().sizeBytes()).toArray();
        this.totalBytes = LongStream.of(sizes).sum();
        this.batches = new Batches<>(sizes, bound -> ThreadLocalRandom.current().nextInt(bound));
    }

    /** Returns the number of files that no link has had. */
    int run() throws IOException, InterruptedException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try (Library.Registration _ = swarm.watch(changes::release)) {
            boolean hasSearched = false;
            while (true) {
                boolean wasSearching = swarm.isSearching();
                joinAll(swarm.links(), threads);
                OptionalInt missing = missingAtEnd();
                if (missing.isPresent() && (missing.getAsInt() == 0 || (hasSearched && !wasSearching)))
                    return missing.getAsInt();
                // The links that are open come first, since asking the tracker takes longer than a small fetch.
                if ((missing.isPresent() && !hasSearched)
                        || !changes.tryAcquire(SEARCH_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                    swarm.search();
                    hasSearched = true;
                }
                changes.drainPermits();
            }
        } finally {
            threads.shutdownNow();
            threads.close();
        }
    }

    /** Returns the number of files that are left, or empty while the links may still bring some. */
    private synchronized OptionalInt missingAtEnd() throws IOException {
        if (failure instanceof IOException ofDisk) throw ofDisk;
        if (failure instanceof RuntimeException bug) throw bug;
        return batches.isExhausted() ? OptionalInt.of(batches.pending().length) : OptionalInt.empty();
    }

    private synchronized void joinAll(List<FileLink> links, ExecutorService threads) {
        for (FileLink link : links) {
            if (!batches.join(link)) continue;
            for (int count = 0; count < Math.min(THREADS_PER_LINK, files.size()); count++)
                threads.execute(() -> work(() -> fetchFrom(link)));
            if (links.size() > 1) {
                batches.awaitList(link);
                threads.execute(() -> work(() -> listAt(link, Duration.ZERO)));
            } else if (totalBytes >= MIN_LISTED_BYTES) {
                threads.execute(() -> work(() -> listAt(link, FIRST_LIST_PAUSE)));
            }
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void work(Work work) {
        try {
            work.run();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            synchronized (this) {
                if (failure == null) failure = e;
            }
            changes.release();
        }
    }

    private void fetchFrom(FileLink link) throws IOException, InterruptedException {
        StreamHasher hasher = new StreamHasher();
        while (true) {
            int[] batch = awaitBatch(link);
            BitSet arrived = new BitSet();
            Duration pause = Duration.ZERO;
            try (FileLink.Answer answer = link.ask(FilesRequest.Kind.BYTES, idsOf(batch))) {
                for (int file : batch) arrived.set(file, receive(link, file, answer, hasher));
            } catch (FileLink.Unanswered e) {
                hasher = new StreamHasher();
                pause = pauseAfter(link, e);
            }
            update(state -> state.end(link, batch, arrived::get));
            Thread.sleep(pause);
        }
    }

    private synchronized int[] awaitBatch(FileLink link) throws InterruptedException {
        int[] batch = batches.take(link);
        for (; batch.length == 0; batch = batches.take(link)) wait();
        return batch;
    }

    /** Returns whether the file has arrived. */
    private boolean receive(FileLink link, int number, FileLink.Answer answer, StreamHasher hasher)
            throws FileLink.Unanswered, IOException, InterruptedException {
        if (!answer.readFlag()) {
            synchronized (this) {
                batches.lists(link, number, /* isHeld= */ false);
            }
            return false;
        }
        WantedFile file = files.get(number);
        long sizeBytes = file.id().sizeBytes();
        try (WantedFile.Writer out = file.open()) {
            for (long offset = 0; offset < sizeBytes; ) {
                ByteBuffer part = answer.read(sizeBytes - offset);
                int length = part.remaining();
                hasher.update(part.array(), part.arrayOffset(), length);
                out.write(part, offset);
                offset += length;
            }
        }
        boolean isVouchedFor = answer.readFlag();
        if (hasher.finish().equals(file.id())) {
            file.arrived();
            link.countGood(sizeBytes);
            return true;
        }
        update(state -> state.lacks(link, number, number + 1));
        if (isVouchedFor) swarm.blame(link);
        return false;
    }

    /** Keeps asking a peer which of the files it has. */
    private void listAt(FileLink link, Duration firstPause) throws InterruptedException {
        Thread.sleep(firstPause);
        while (firstPause.isPositive() && swarm.links().size() < 2) Thread.sleep(FIRST_LIST_PAUSE);
        boolean hasListed = false;
        for (Duration pause = FIRST_LIST_PAUSE; ; Thread.sleep(pause)) {
            int[] asked;
            synchronized (this) {
                asked = hasListed
                        ? batches.worthListing(link)
                        : IntStream.range(0, files.size()).toArray();
            }
            if (asked.length == 0) continue;
            try (FileLink.Answer answer = link.ask(FilesRequest.Kind.LIST, idsOf(asked))) {
                BitSet held = new BitSet();
                for (int file : asked) held.set(file, answer.readFlag());
                update(state -> IntStream.of(asked).forEach(file -> state.lists(link, file, held.get(file))));
                hasListed = true;
                pause = held.isEmpty()
                        ? Collections.min(List.of(pause.plus(FIRST_LIST_PAUSE), MAX_LIST_PAUSE))
                        : FIRST_LIST_PAUSE;
            } catch (FileLink.Unanswered e) {
                pause = pauseAfter(link, e);
                if (e.retryAfter().isEmpty()) return;
            }
        }
    }

    private Duration pauseAfter(FileLink link, FileLink.Unanswered failure) {
        if (failure.retryAfter().isEmpty()) update(state -> state.leave(link));
        return failure.retryAfter().orElse(Duration.ZERO);
    }

    private synchronized void update(Consumer<Batches<FileLink>> change) {
        change.accept(batches);
        notifyAll();
        changes.release();
    }

    private List<ContentId> idsOf(int[] numbers) {
        return IntStream.of(numbers).mapToObj(number -> files.get(number).id()).toList();
    }
}
