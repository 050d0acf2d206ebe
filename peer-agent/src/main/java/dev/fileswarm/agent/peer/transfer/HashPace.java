package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.protocol.content.Digest;

/**
 * How much of its line a peer gives to chunk hashes when many newcomers ask at once. Those of a large file are as long as half a chunk:
 * were two hundred told them all, the first chunk would leave seconds later. So a few are told at a time, who begin at once, and soon
 * have them for the others.
 *
 * <p>Pure and not thread-safe.
 */
final class HashPace {
    static final long STEP_NANOS = 100_000_000L;
    /** In each step: half of what a line of 80 Mbit/s carries. */
    static final long LEAST_BYTES = 512 << 10;
    /** A faster line gives as many hashes more as are a quarter of its blocks. */
    private static final int SHARE = 4;

    private long budgetBytes = LEAST_BYTES;
    private long toldBytes;
    private long sentBytes;
    private long stepNanos;

    HashPace(long nowNanos) {
        this.stepNanos = nowNanos;
    }

    /** @return whether this may be answered now: whoever got the first of the chunks' hashes gets the others at once */
    boolean mayTell(HashesRequest asked, long nowNanos) {
        if (asked.level() != HashesRequest.Level.CHUNKS || asked.first() != 0) return true;
        if (nowNanos - stepNanos >= STEP_NANOS) {
            boolean isNextStep = nowNanos - stepNanos < 2 * STEP_NANOS;
            budgetBytes = LEAST_BYTES + (isNextStep ? sentBytes / SHARE : 0);
            stepNanos = nowNanos;
            toldBytes = 0;
            sentBytes = 0;
        }
        long bytes = (long) asked.content().layout().chunkCount() * Digest.BYTES;
        if (toldBytes > 0 && toldBytes + bytes > budgetBytes) return false;
        toldBytes += bytes;
        return true;
    }

    /** Bytes of blocks went out. */
    void sent(long bytes) {
        sentBytes += bytes;
    }
}
