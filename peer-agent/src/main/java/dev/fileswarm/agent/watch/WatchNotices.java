package dev.fileswarm.agent.watch;

import java.util.Optional;

/** Chooses the problems of a watch that go to the inbox: each once, and only if it lasts. Pure, and not thread-safe. */
final class WatchNotices {

    private final WatchTiming timing;
    private Optional<String> cause = Optional.empty();
    private long sinceNanos;
    private boolean isTold;
    private boolean isHoldTold;

    /** An earlier loop may have told of a problem too. */
    private boolean mayBeInInbox = true;

    WatchNotices(WatchTiming timing) {
        this.timing = timing;
    }

    /** @param current identifies the problem; empty if there is none */
    boolean isDue(Optional<String> current, boolean isHeld, long nowNanos) {
        if (!current.equals(cause)) {
            cause = current;
            sinceNanos = nowNanos;
            isTold = false;
        }
        if (cause.isEmpty() || isTold) return false;
        isTold = nowNanos - sinceNanos >= (isHeld ? timing.settleNanos() : timing.routineNanos());
        isHoldTold |= isTold && isHeld;
        mayBeInInbox |= isTold;
        return isTold;
    }

    /** True once after a problem that may be in the inbox has ended. */
    boolean isObsolete(Optional<String> current, boolean isHeld) {
        if (!mayBeInInbox || isHeld || (current.isPresent() && !isHoldTold)) return false;
        mayBeInInbox = false;
        return true;
    }

    /** True once after a hold that was told has ended. */
    boolean hasCleared(boolean isHeld) {
        if (isHeld || !isHoldTold) return false;
        isHoldTold = false;
        return true;
    }
}
