package dev.fileswarm.endtoend;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** Repeats an action in the background. Closing it ends the repetition, and fails if the action has failed. */
final class Repeating implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Thread thread;
    private volatile boolean isClosed;
    private volatile @Nullable Throwable failure;

    Repeating(Executable action) {
        thread = Thread.ofPlatform().daemon().start(() -> repeat(action));
    }

    private void repeat(Executable action) {
        try {
            while (!isClosed) {
                action.execute();
                Thread.sleep(PAUSE);
            }
        } catch (Throwable e) {
            failure = e;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        if (failure != null) throw new AssertionError(failure);
    }
}
