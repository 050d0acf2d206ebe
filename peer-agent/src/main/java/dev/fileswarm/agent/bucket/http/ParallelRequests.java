package dev.fileswarm.agent.bucket.http;

import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Runs tasks that wait for a server, a few at a time, on virtual threads.
 *
 * <p>{@code Gatherers.mapConcurrent} waits for its tasks in order, so one slow task idles the other connections: 2.4 s instead of 0.4 s for
 * 64 tasks of which every eighth is slow. It also ignores an interrupt, and notices a failure only after all earlier tasks.
 */
public final class ParallelRequests {
    private ParallelRequests() {}

    /** The work for one item. */
    public interface Task<T> {
        void run(T item) throws AgentException, IOException, InterruptedException;
    }

    /** Starts the tasks in order. The first failure, or an interrupt, ends all of them. */
    public static <T> void forEach(Iterable<T> items, int parallelism, Task<T> task)
            throws AgentException, IOException, InterruptedException {
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("request-", 0).factory())) {
            CompletionService<T> tasks = new ExecutorCompletionService<>(threads);
            try {
                int running = 0;
                for (T item : items) {
                    if (running == parallelism) tasks.take().get();
                    else running++;
                    var _ = tasks.submit(() -> {
                        task.run(item);
                        return item;
                    });
                }
                for (; running > 0; running--) tasks.take().get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof AgentException failure) throw failure;
                if (e.getCause() instanceof IOException failure) throw failure;
                if (e.getCause() instanceof RuntimeException failure) throw failure;
                throw new IllegalStateException(e);
            } finally {
                threads.shutdownNow();
            }
        }
    }
}
