package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkLayout;

/**
 * Has one download ask no faster than its agent may receive. To read slowly is not enough: what is asked for is sent until the
 * buffers of all links are full, which takes megabytes of the line that the limit is to keep free, and all else on a link waits
 * behind it. Without a limit it allows everything.
 */
final class AskPace {
    /** A run comes in one burst, so it is a small share of a second. */
    private static final int RUNS_PER_SECOND = 20;

    /** What one peer may owe besides what is under way: a silent one uses up no more, nor does it send more at once when it wakes. */
    private static final double OWED_SECONDS = 0.5;

    private final DownLimit limit;
    private long bytesPerSecond;
    private long bookedBytes;
    private long dueNanos; // of those
    private boolean isHeldBack;

    AskPace(DownLimit limit) {
        this.limit = limit;
    }

    /** A round of asking begins, under the limit as it is now. */
    void beginRound() {
        long present = limit.limitBytesPerSecond();
        if (present != bytesPerSecond) bookedBytes = 0;
        bytesPerSecond = present;
        isHeldBack = false;
    }

    /** Blocks that the next request to the peer may have; 0 if it shall not be asked now. */
    int roomBlocks(PeerQueue peer, long nowNanos) {
        if (bytesPerSecond == 0) return peer.roomBlocks(nowNanos);
        long runBlocks = Math.max(1, bytesPerSecond / RUNS_PER_SECOND / ChunkLayout.BLOCK_BYTES);
        double maxOwedBytes = bytesPerSecond * (OWED_SECONDS + 2 * peer.expectedLatencySeconds());
        boolean owesEnough = peer.asks.size() > 1 && peer.owedBytes() >= maxOwedBytes;
        return isHeldBack || owesEnough ? 0 : (int) Math.min(peer.roomBlocks(nowNanos), runBlocks);
    }

    /** Whether so many bytes may be asked for now, and so count as asked. If not, their time is booked, and this round is over. */
    boolean take(long bytes, long nowNanos) {
        if (bytesPerSecond == 0) return true;
        if (bookedBytes < bytes) {
            dueNanos = limit.book(bytes - bookedBytes, nowNanos);
            bookedBytes = bytes;
        }
        isHeldBack = dueNanos - nowNanos > 0;
        if (!isHeldBack) bookedBytes -= bytes;
        return !isHeldBack;
    }

    /** So many of the bytes that were asked for will not come. */
    void giveBack(long bytes) {
        if (bytesPerSecond != 0 && bytes > 0) limit.unbook(bytes);
    }

    /** Whether the last round would have asked for more, but for the limit. */
    boolean isHeldBack() {
        return isHeldBack;
    }
}
