package dev.fileswarm.agent.base.time;

/**
 * The time that threads have spent on something, all together. What has not ended counts too, so work that hangs shows while it does.
 * Thread-safe.
 */
public final class TimeSpent {
    private final Clock clock;

    // guarded by this
    private long endsLessBeginningsNanos;
    private int unended;

    public TimeSpent(Clock clock) {
        this.clock = clock;
    }

    public synchronized void begin() {
        endsLessBeginningsNanos -= clock.nanos();
        unended++;
    }

    /** Once for each {@link #begin}, on any thread. */
    public synchronized void end() {
        endsLessBeginningsNanos += clock.nanos();
        unended--;
    }

    /** Up to now. */
    public synchronized long nanos() {
        return endsLessBeginningsNanos + unended * clock.nanos();
    }
}
