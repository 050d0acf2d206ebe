package dev.fileswarm.agent.content.hash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs a stream of tasks on every core, up to 32. Tasks are created on demand, so only the running ones are in memory.
 *
 * <p>{@code Gatherers.mapConcurrent} would occupy the carriers of all virtual threads, as measured for {@link ParallelMap}. It also has no
 * buffers for each thread, and interrupts tasks after a failure, which closes the file channels that they share.
 */
@NullMarked
public final class ParallelTasks {
    /** A worker may keep a megabyte of buffers, and the heap does not grow with the number of cores. */
    private static final int THREADS = Math.min(32, Runtime.getRuntime().availableProcessors());

    private ParallelTasks() {}

    /** Creates the tasks. Called by one thread at a time. */
    @FunctionalInterface
    public interface Source<T> {
        /** Returns the next task, or null from the last one on. */
        @Nullable
        T next() throws IOException;
    }

    /** Runs the tasks of one thread, so it may keep buffers. */
    @FunctionalInterface
    public interface Worker<T> {
        void run(T task) throws IOException;
    }

    /**
     * Runs all tasks and waits for them. The first failure, or an interrupt of the caller, lets the running tasks end and starts
     * no others. The worker threads are never interrupted.
     */
    public static <T> void run(String threadName, Source<T> source, Supplier<Worker<T>> newWorker)
            throws IOException, InterruptedException {
        AtomicBoolean isStopped = new AtomicBoolean();
        Object sourceLock = new Object();
        try (Workers workers = new Workers(threadName, () -> isStopped.set(true))) {
            for (int thread = THREADS; thread > 0; thread--) {
                workers.start(() -> {
                    Worker<T> worker = newWorker.get();
                    while (!isStopped.get()) {
                        T task;
                        synchronized (sourceLock) {
                            task = source.next();
                        }
                        if (task == null) return;
                        worker.run(task);
                    }
                });
            }
            workers.await();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The same for the tasks of an iterator. */
    public static <T> void run(String threadName, Iterator<T> tasks, Supplier<Worker<T>> newWorker)
            throws IOException, InterruptedException {
        Source<T> source = () -> tasks.hasNext() ? tasks.next() : null;
        run(threadName, source, newWorker);
    }
}
