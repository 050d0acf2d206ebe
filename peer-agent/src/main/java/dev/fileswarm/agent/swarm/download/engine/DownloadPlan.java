package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.peer.selection.DownLimit;
import dev.fileswarm.agent.peer.selection.FetchOrder;
import dev.fileswarm.agent.peer.transfer.TransportChoice;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.Optional;

/**
 * What to fetch, and how.
 *
 * @param wanted the chunks to fetch; all for a whole file
 * @param onlyFrom the only peer to ask
 * @param patience how long to wait with nobody to ask before giving up; for ever where empty
 * @param busyGrace how much longer to wait while a holder is linked but busy
 * @param transport over what blocks come
 * @param limit on what the agent receives in all
 * @param seed decides what is left to chance
 * @param base against which peers may send deltas
 */
public record DownloadPlan(
        ContentId content,
        ChunkSet wanted,
        Optional<PeerName> onlyFrom,
        FetchOrder order,
        Optional<Duration> patience,
        Duration busyGrace,
        TransportChoice transport,
        DownLimit limit,
        long seed,
        Optional<LocalBase> base) {
    private static final Duration PATCH_BUSY_GRACE = Duration.ofMinutes(1);

    public DownloadPlan {
        if (wanted.chunkCount() != content.layout().chunkCount()) {
            throw new IllegalArgumentException("the wanted chunks are of a content of " + wanted.chunkCount()
                    + " chunks, not of " + content.layout().chunkCount());
        }
    }

    /** All of the content, from everybody, rarest chunks first. */
    public static DownloadPlan whole(ContentId content, long seed) {
        ChunkSet all = ChunkSet.all(content.layout().chunkCount());
        return new DownloadPlan(
                content,
                all,
                Optional.empty(),
                FetchOrder.RAREST_FIRST,
                Optional.empty(),
                Duration.ZERO,
                TransportChoice.AUTO,
                DownLimit.NONE,
                seed,
                Optional.empty());
    }

    public DownloadPlan chunks(ChunkSet chosen) {
        return new DownloadPlan(content, chosen, onlyFrom, order, patience, busyGrace, transport, limit, seed, base);
    }

    public DownloadPlan onlyFrom(PeerName peer) {
        return new DownloadPlan(
                content, wanted, Optional.of(peer), order, patience, busyGrace, transport, limit, seed, base);
    }

    /** A patch is applied from its front, and saves so much that a busy holder is worth a wait. */
    public DownloadPlan forPatch() {
        return new DownloadPlan(
                content,
                wanted,
                onlyFrom,
                FetchOrder.FRONT_FIRST,
                patience,
                PATCH_BUSY_GRACE,
                transport,
                limit,
                seed,
                base);
    }

    public DownloadPlan patience(Duration longest) {
        return new DownloadPlan(
                content, wanted, onlyFrom, order, Optional.of(longest), busyGrace, transport, limit, seed, base);
    }

    public DownloadPlan over(TransportChoice chosen) {
        return new DownloadPlan(content, wanted, onlyFrom, order, patience, busyGrace, chosen, limit, seed, base);
    }

    public DownloadPlan within(DownLimit shared) {
        return new DownloadPlan(content, wanted, onlyFrom, order, patience, busyGrace, transport, shared, seed, base);
    }

    public DownloadPlan against(LocalBase local) {
        return new DownloadPlan(
                content, wanted, onlyFrom, order, patience, busyGrace, transport, limit, seed, Optional.of(local));
    }
}
