package dev.fileswarm.agent.service.event;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Measures the rate of consecutive steps of work, over the last 5 to 10 seconds. Thread-safe. */
@NullMarked
public final class StepMeter {
    private static final long MIN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Sample(long bytes, long nanos) {}

    private final LongSupplier nanos;

    @GuardedBy("this")
    private @Nullable StepProgress last;

    @GuardedBy("this")
    private Sample older = new Sample(0, 0);

    @GuardedBy("this")
    private Sample newer = older;

    public StepMeter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the local step that a download is in after this event; null for none. */
    public synchronized @Nullable StepProgress follow(AgentEvent event) {
        if (event instanceof AgentEvent.Hashing work) return update(work.stepName(), work.bytes(), work.totalBytes());
        if (event instanceof AgentEvent.Progress progress)
            last = progress.state().equals("finishing") ? new StepProgress(StepProgress.SYNCING, 0, 0, 0) : null;
        return last;
    }

    /** Another name, or fewer bytes than before, starts a new step. Its rate is unknown for the first second. */
    public synchronized StepProgress update(String name, long bytesDone, long bytesTotal) {
        Sample now = new Sample(bytesDone, nanos.getAsLong());
        boolean isNew = last == null || !last.name().equals(name) || bytesDone < last.bytesDone();
        if (isNew || now.nanos() - newer.nanos() >= WINDOW_NANOS) {
            older = isNew ? now : newer;
            newer = now;
        }
        long elapsedNanos = now.nanos() - older.nanos();
        long rate = elapsedNanos < MIN_NANOS ? 0 : Math.round(1e9 * (bytesDone - older.bytes()) / elapsedNanos);
        last = new StepProgress(name, bytesDone, bytesTotal, rate);
        return last;
    }
}
