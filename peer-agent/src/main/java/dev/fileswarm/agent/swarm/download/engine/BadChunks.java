package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Finds out which blocks of corrupt chunks are bad: fetches the hashes of a chunk's blocks from a peer that holds it, and
 * proves them against the chunk's hash, so that they can be compared with what came.
 */
final class BadChunks {
    /** Of a chunk with more blocks than this (32 GiB) the hashes are not fetched: they would take too much memory. */
    static final int MAX_BLOCKS = 1 << 21;

    private static final long ATTEMPT_NANOS = 10_000_000_000L;
    private static final long AGAIN_NANOS = 1_000_000_000L;
    private static final long GIVE_UP_NANOS = 60_000_000_000L;

    private final LongSupplier askNumbers;
    private final Map<ChunkIndex, Inquiry> inquiries = new HashMap<>();

    private static final class Inquiry {
        final int blockCount;
        long startedNanos;
        /** Who was asked, and from when on that may be done again. */
        final Map<PeerName, Long> askableFrom = new HashMap<>();

        HashCollector attempt;
        /** The hashes are proven, and are being compared. */
        boolean isComparing;

        Inquiry(int blockCount, long nowNanos) {
            this.blockCount = blockCount;
            this.startedNanos = nowNanos;
        }
    }

    BadChunks(LongSupplier askNumbers) {
        this.askNumbers = askNumbers;
    }

    void inquire(ChunkIndex chunk, int blockCount, long nowNanos) {
        inquiries.putIfAbsent(chunk, new Inquiry(blockCount, nowNanos));
    }

    boolean isInquiring(ChunkIndex chunk) {
        return inquiries.containsKey(chunk);
    }

    boolean isEmpty() {
        return inquiries.isEmpty();
    }

    /** The time of a pause, in which nobody could answer, does not count. */
    void resumed(long nowNanos) {
        inquiries.values().forEach(inquiry -> inquiry.startedNanos = nowNanos);
    }

    void closed(ChunkIndex chunk) {
        inquiries.remove(chunk);
    }

    void leave(PeerName peer) {
        for (Inquiry inquiry : inquiries.values()) {
            if (inquiry.attempt != null && inquiry.attempt.peer().equals(peer)) inquiry.attempt = null;
        }
    }

    /** The peer does not answer this before then; true if the request was one of these. */
    boolean busy(long ask, long untilNanos) {
        for (Inquiry inquiry : inquiries.values()) {
            if (inquiry.attempt == null || !inquiry.attempt.owns(ask)) continue;
            inquiry.askableFrom.put(inquiry.attempt.peer(), untilNanos);
            inquiry.attempt = null;
            return true;
        }
        return false;
    }

    /** The peer does not answer this; true if the request was one of these. */
    boolean refused(long ask, long nowNanos) {
        return busy(ask, nowNanos + AGAIN_NANOS);
    }

    /**
     * Asks for what is missing.
     *
     * @param holders who holds a chunk
     * @return the chunks for which nobody gave the hashes; their inquiries are closed
     */
    List<ChunkIndex> next(Function<ChunkIndex, List<PeerName>> holders, long nowNanos, List<DownloadAction> actions) {
        List<ChunkIndex> hopeless = new ArrayList<>();
        inquiries.forEach((chunk, inquiry) -> {
            if (inquiry.isComparing) return;
            if (inquiry.blockCount > MAX_BLOCKS || nowNanos - inquiry.startedNanos > GIVE_UP_NANOS) {
                hopeless.add(chunk);
                return;
            }
            giveUpSlow(inquiry, nowNanos, actions);
            if (inquiry.attempt == null) begin(inquiry, holders.apply(chunk), nowNanos);
            if (inquiry.attempt == null) return;
            PeerName peer = inquiry.attempt.peer();
            inquiry.attempt.next(
                    askNumbers,
                    (ask, first, count) ->
                            actions.add(new DownloadAction.AskBlockHashes(peer, ask, chunk, first, count)));
        });
        hopeless.forEach(inquiries::remove);
        return hopeless;
    }

    /**
     * Takes a piece, and says to compare when all are there.
     *
     * @throws UnprovenException if the peer sent something false; another will be asked
     */
    void received(DownloadEvent.HashesCame event, Manifest manifest, long nowNanos, List<DownloadAction> actions)
            throws UnprovenException {
        for (Map.Entry<ChunkIndex, Inquiry> entry : inquiries.entrySet()) {
            Inquiry inquiry = entry.getValue();
            HashCollector attempt = inquiry.attempt;
            if (attempt == null || !attempt.owns(event.ask())) continue;
            if (!attempt.received(event.ask(), event.first(), event.hashes(), nowNanos)) return;
            if (!attempt.isComplete()) return;
            inquiry.attempt = null;
            Manifests.proveBlocks(manifest, entry.getKey(), attempt.hashes());
            inquiry.isComparing = true;
            actions.add(new DownloadAction.CompareBlocks(entry.getKey(), attempt.hashes()));
            return;
        }
    }

    private static void giveUpSlow(Inquiry inquiry, long nowNanos, List<DownloadAction> actions) {
        HashCollector attempt = inquiry.attempt;
        if (attempt == null || attempt.quietNanos(nowNanos) < ATTEMPT_NANOS) return;
        attempt.openAsks().forEach(ask -> actions.add(new DownloadAction.Withdraw(attempt.peer(), ask)));
        inquiry.attempt = null;
    }

    /** Begins with a peer that was not asked yet, or when all were, with whoever may be asked again first. */
    private static void begin(Inquiry inquiry, List<PeerName> holders, long nowNanos) {
        ToLongFunction<PeerName> nanosToGo =
                holder -> inquiry.askableFrom.getOrDefault(holder, inquiry.startedNanos) - nowNanos;
        holders.stream()
                .filter(holder -> nanosToGo.applyAsLong(holder) <= 0)
                .min(Comparator.comparingLong(nanosToGo))
                .ifPresent(holder -> {
                    inquiry.askableFrom.put(holder, nowNanos);
                    inquiry.attempt = new HashCollector(holder, inquiry.blockCount, nowNanos);
                });
    }
}
