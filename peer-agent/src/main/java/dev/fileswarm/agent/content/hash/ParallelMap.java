package dev.fileswarm.agent.content.hash;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;

/**
 * Applies a function to many items on several threads, and hands the results to the caller in order. It is made for a system call for
 * each file of a tree. The threads run only a few batches ahead, so memory is bounded.
 *
 * <p>{@code Gatherers.mapConcurrent} uses virtual threads, and a system call keeps their carrier. With calls of 1 ms, as on a network file
 * system, other virtual threads waited 290 ms for it on two cores, and 2 ms for this class.
 */
@NullMarked
public final class ParallelMap {

    private static final int BATCH_ITEMS = 256;

    /** More threads would wait for the caller, or for the file system's locks. */
    private static final int THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());

    private static final int MAX_BATCHES_AHEAD = 2 * THREADS;

    private ParallelMap() {}

    /** Called on any thread. */
    @FunctionalInterface
    public interface Mapper<T, R> {
        R map(T item) throws IOException;
    }

    /** Called on the caller's thread, in the order of the items. */
    @FunctionalInterface
    public interface Sink<T, R, E extends Exception> {
        void accept(T item, R result) throws IOException, E;
    }

    private record Mapped<T, R>(T item, R result) {}

    /** Ends with the first failure. No mapper runs after this has returned or thrown. An interrupt is left to the sink. */
    public static <T, R, E extends Exception> void run(Iterable<T> items, Mapper<T, R> mapper, Sink<T, R, E> sink)
            throws IOException, E {
        Iterator<T> rest = items.iterator();
        for (T item : nextBatch(rest)) sink.accept(item, mapper.map(item)); // a small tree needs no threads
        if (!rest.hasNext()) return;
        Queue<CompletableFuture<List<Mapped<T, R>>>> ahead = new ArrayDeque<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(
                THREADS, Thread.ofPlatform().name("files-", 0).daemon().factory())) {
            do {
                while (rest.hasNext() && ahead.size() < MAX_BATCHES_AHEAD) {
                    List<T> batch = nextBatch(rest);
                    ahead.add(CompletableFuture.supplyAsync(() -> map(batch, mapper), threads));
                }
                for (Mapped<T, R> mapped : await(ahead.remove())) sink.accept(mapped.item(), mapped.result());
            } while (!ahead.isEmpty() || rest.hasNext());
        }
    }

    private static <T> List<T> nextBatch(Iterator<T> items) {
        List<T> batch = new ArrayList<>();
        while (batch.size() < BATCH_ITEMS && items.hasNext()) batch.add(items.next());
        return batch;
    }

    private static <T, R> List<Mapped<T, R>> map(List<T> batch, Mapper<T, R> mapper) {
        List<Mapped<T, R>> results = new ArrayList<>(batch.size());
        try {
            for (T item : batch) results.add(new Mapped<>(item, mapper.map(item)));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
        return results;
    }

    private static <V> V await(CompletableFuture<V> future) throws IOException {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) throw cause;
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
