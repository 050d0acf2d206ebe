package dev.fileswarm.agent.cli.process;

import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Ctrl-C ends the process, whatever its threads do. What others wait for is interrupted first and gets a moment, so that the
 * other side hears why it ends, and the person too.
 */
public final class Farewell {
    private static final long LIMIT_SECONDS = 5;
    private static final CountDownLatch OVER = new CountDownLatch(1);

    private static final Scope PROCESS = new Scope();
    private static final ScopedValue<Scope> SCOPE = ScopedValue.newInstance();

    private final Thread worker;
    private final Duration extraTime;
    private volatile boolean isTaken;

    /** What one Ctrl-C applies to: the process, or a command that runs in the agent for another process. */
    public static final class Scope {
        private volatile Farewell current;

        /** Runs a command in this scope, and returns its exit status. */
        public int run(IntSupplier command) {
            return ScopedValue.where(SCOPE, this).call(command::getAsInt);
        }

        /** Interrupts the work that gets a moment to end, and returns whether there is any. */
        public boolean interrupt() {
            Farewell farewell = current;
            if (farewell != null) farewell.interrupt();
            return farewell != null;
        }
    }

    private Farewell(Thread worker, Duration extraTime) {
        this.extraTime = extraTime;
        this.worker = worker;
    }

    /** Does the work, unless the process or the calling thread is interrupted. */
    public static <T> T before(Callable<T> work) throws IOException, AgentException, InterruptedException {
        return before(work, Duration.ZERO);
    }

    /** As {@link #before(Callable)}, for work that needs more than a moment to end. */
    public static <T> T before(Callable<T> work, Duration extraTime)
            throws IOException, AgentException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(work);
        // On a virtual thread, because interrupting one ends its waiting for a socket too.
        Farewell farewell = new Farewell(Thread.ofVirtual().name("command").unstarted(task), extraTime);
        Scope scope = SCOPE.orElse(PROCESS);
        scope.current = farewell;
        try {
            farewell.worker.start();
            return farewell.await(task);
        } finally {
            scope.current = null;
        }
    }

    private <T> T await(FutureTask<T> task) throws IOException, AgentException, InterruptedException {
        while (true) {
            try {
                return task.get();
            } catch (InterruptedException e) {
                interrupt();
            } catch (ExecutionException e) {
                Throwable cause = e.getCause();
                boolean isCut = isTaken && cause instanceof IOException;
                if (isCut || cause instanceof InterruptedException)
                    throw (InterruptedException) new InterruptedException().initCause(cause);
                switch (cause) {
                    case IOException failure -> throw failure;
                    case AgentException failure -> throw failure;
                    case RuntimeException failure -> throw failure;
                    case Error failure -> throw failure;
                    default -> throw new IllegalStateException(cause);
                }
            }
        }
    }

    private void interrupt() {
        isTaken = true;
        worker.interrupt();
    }

    /** Once, for the whole process. */
    public static void prepare() {
        Runtime.getRuntime().addShutdownHook(new Thread(Farewell::take, "farewell"));
    }

    /** As {@link #prepare}, for a process whose work is all on one thread. The result tells whether a signal has interrupted it. */
    public static BooleanSupplier prepareFor(Thread worker) {
        Farewell farewell = new Farewell(worker, Duration.ZERO);
        PROCESS.current = farewell;
        prepare();
        return () -> farewell.isTaken;
    }

    /** Everything has been said. */
    public static void isOver() {
        OVER.countDown();
    }

    private static void take() {
        Farewell farewell = PROCESS.current;
        if (farewell == null) return;
        farewell.interrupt();
        try {
            long limitSeconds = LIMIT_SECONDS + farewell.extraTime.toSeconds();
            boolean _ = OVER.await(limitSeconds, TimeUnit.SECONDS); // after that, others see a broken link
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
