package dev.fileswarm.agent.base.time;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Runs long-lived loops. A loop has ended when it returns or is interrupted. A loop that throws anything else is logged, and runs
 * again on the same thread after a backoff, unless the error is {@linkplain FatalErrors fatal}.
 */
@NullMarked
public final class Supervisor {

    private static final Backoff RESTARTS = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

    /** A run of this length resets the backoff. */
    private static final Duration STABLE_RUN = Duration.ofMinutes(1);

    /** A loop whose calls may consume an interrupt must also check a stop flag, starting before its first round. */
    @FunctionalInterface
    public interface Loop {
        void run() throws InterruptedException;
    }

    private Supervisor() {}

    /** Runs the loop on a new virtual thread, which the caller interrupts and joins to stop it. */
    public static Thread start(String name, Loop loop) {
        Thread thread = unstarted(name, loop);
        thread.start();
        return thread;
    }

    /** As {@link #start}, but the caller starts the thread. */
    public static Thread unstarted(String name, Loop loop) {
        return Thread.ofVirtual().name(name).unstarted(() -> run(loop));
    }

    /** Runs the loop on the calling thread until it has ended. */
    public static void run(Loop loop) {
        run(loop, Clock.system(), Thread::sleep);
    }

    /** Runs one of a thread's independent tasks. Its failure is handled like a loop's, but the task is not repeated. */
    public static void runOnce(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            FatalErrors.report(e);
        }
    }

    static void run(Loop loop, Clock clock, Sleeper sleeper) {
        try {
            int restarts = 0;
            while (true) {
                long startNanos = clock.nanos();
                try {
                    loop.run();
                    return;
                } catch (InterruptedException e) {
                    throw e;
                } catch (Throwable e) { // OkHttp is Kotlin, and throws checked exceptions that it does not declare
                    FatalErrors.report(e);
                }
                if (clock.nanos() - startNanos >= STABLE_RUN.toNanos()) restarts = 0;
                sleeper.sleep(RESTARTS.delay(restarts++));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
