package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.util.Collection;

/**
 * What an idle peer may be asked for although another owes it already: the end of a run that the other is expected to reach
 * later than the idle one can deliver it. Both meet in the run's middle, so that little comes twice.
 */
final class EndGame {
    /** Repeated runs that one peer is asked for at a time. */
    static final int MAX_COPIES = 2;

    /**
     * Among many, what was asked for is mostly in the sender's socket already, where no CANCEL reaches it, and a peer that is idle towards
     * this one is not towards the others. A second copy then holds up everybody's last chunks: it has to be so much sooner than one that
     * is on its way.
     */
    private static final double AMONG_MANY_LEAD_SECONDS = 2;

    private final PeerQueue idle;
    private final int maxBlocks;
    private final boolean isFrontFirst;
    private final long nowNanos;
    private final double idleBlockSeconds;
    private final double idleFreeSeconds;
    private final double leadSeconds;

    private OpenAsk best;
    private BlockRun bestRun;
    private double bestFinishSeconds;

    /**
     * @param isFrontFirst whether the chunk nearest to the front matters most, else the run that would come last
     * @param leadSeconds by how much the idle peer has to be sooner
     */
    EndGame(PeerQueue idle, int maxBlocks, boolean isFrontFirst, double leadSeconds, long nowNanos) {
        this.idle = idle;
        this.maxBlocks = maxBlocks;
        this.isFrontFirst = isFrontFirst;
        this.nowNanos = nowNanos;
        double rate = idle.expectedBytesPerSecond(nowNanos);
        this.idleBlockSeconds = ChunkLayout.BLOCK_BYTES / rate;
        this.leadSeconds = leadSeconds;
        this.idleFreeSeconds = idle.expectedLatencySeconds() + idle.owedBytes() / rate;
    }

    void consider(Collection<PeerQueue> peers) {
        boolean isAmongMany = peers.size() >= QueueDepth.MANY_PEERS && !idle.isLed();
        for (PeerQueue peer : peers) {
            if (peer == idle || peer.asks.isEmpty()) continue;
            double leastLeadSeconds = isAmongMany && peer.isDelivering(nowNanos) ? AMONG_MANY_LEAD_SECONDS : 0;
            considerQueueOf(peer, idleFreeSeconds + Math.max(leadSeconds, leastLeadSeconds));
        }
    }

    /** The ask whose end shall be repeated, or null. */
    OpenAsk original() {
        return best;
    }

    /** What to ask for: the end of what is missing of that ask's run. */
    BlockRun run() {
        return bestRun;
    }

    private void considerQueueOf(PeerQueue owing, double idleStartSeconds) {
        double rate = owing.expectedBytesPerSecond(nowNanos);
        double owingBlockSeconds = ChunkLayout.BLOCK_BYTES / rate;
        if (owing.owedBytes() / rate <= idleStartSeconds) return; // all of it comes before the idle one could begin
        double startSeconds = 0;
        for (OpenAsk ask : owing.asks.values()) {
            double finishSeconds = startSeconds + ask.owedBytes() / rate;
            if (canRepeat(ask)) {
                BlockRun missing = ask.lastMissing();
                int blocks = blocksToRepeat(missing.blockCount(), startSeconds - idleStartSeconds, owingBlockSeconds);
                if (blocks > 0 && isBetter(ask, finishSeconds)) {
                    best = ask;
                    bestRun = new BlockRun(missing.chunk(), missing.endBlock() - blocks, blocks);
                    bestFinishSeconds = finishSeconds;
                }
            }
            startSeconds = finishSeconds;
        }
    }

    /**
     * So many of the missing blocks that both finish together: later + (missing - n) · owing = n · idle, solved
     * for n.
     *
     * @param laterSeconds how long after the idle peer the owing one begins with them
     */
    private int blocksToRepeat(int missing, double laterSeconds, double owingBlockSeconds) {
        double blocks = (laterSeconds + missing * owingBlockSeconds) / (idleBlockSeconds + owingBlockSeconds);
        return (int) Math.min(Math.round(blocks), Math.min(missing, maxBlocks));
    }

    private boolean canRepeat(OpenAsk ask) {
        return !ask.isCopy() && !ask.hasGoodCopy(nowNanos) && idle.mayBeAskedFor(ask.chunk.rank);
    }

    private boolean isBetter(OpenAsk ask, double finishSeconds) {
        if (best == null) return true;
        if (isFrontFirst && ask.chunk.rank != best.chunk.rank)
            return ask.chunk.index.value() < best.chunk.index.value();
        return finishSeconds > bestFinishSeconds;
    }
}
