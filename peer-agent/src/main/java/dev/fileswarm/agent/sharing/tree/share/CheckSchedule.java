package dev.fileswarm.agent.sharing.tree.share;

/** Says when the files of one served copy are checked again. Pure, and not thread-safe. */
final class CheckSchedule {

    /** All intact copies together are checked during 0.25 % of the time. With equal shares, a large one does not delay the small ones. */
    private static final int INTACT_PAUSE_FACTOR = 400;

    /** A copy that has lost chunks gets 1 %, so that a restored file is soon served again. */
    private static final int IMPAIRED_PAUSE_FACTOR = 100;

    private long lastNanos;
    private long costNanos;

    CheckSchedule(long nowNanos) {
        this.lastNanos = nowNanos;
    }

    void postpone(long nanos) {
        lastNanos += nanos;
    }

    boolean isDue(long nowNanos, long copyCount, boolean isIntact) {
        return nowNanos - lastNanos >= costNanos * (isIntact ? INTACT_PAUSE_FACTOR * copyCount : IMPAIRED_PAUSE_FACTOR);
    }

    void checked(long startNanos, long endNanos) {
        lastNanos = startNanos;
        costNanos = endNanos - startNanos;
    }
}
