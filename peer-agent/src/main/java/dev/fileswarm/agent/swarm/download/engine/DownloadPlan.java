package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.peer.selection.DownLimit;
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
 * @param isInOrder whether the front is fetched first, for a reader that waits for it
 * @param patience how long to wait with nobody to ask before giving up; for ever where empty
 * @param transport over what blocks come
 * @param limit on what the agent receives in all
 * @param seed decides what is left to chance
 * @param base against which peers may send deltas
 */
public record DownloadPlan(
        ContentId content,
        ChunkSet wanted,
        Optional<PeerName> onlyFrom,
        boolean isInOrder,
        Optional<Duration> patience,
        TransportChoice transport,
        DownLimit limit,
        long seed,
        Optional<LocalBase> base) {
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
                false,
                Optional.empty(),
                TransportChoice.AUTO,
                DownLimit.NONE,
                seed,
                Optional.empty());
    }

    public DownloadPlan chunks(ChunkSet chosen) {
        return new DownloadPlan(content, chosen, onlyFrom, isInOrder, patience, transport, limit, seed, base);
    }

    public DownloadPlan onlyFrom(PeerName peer) {
        return new DownloadPlan(content, wanted, Optional.of(peer), isInOrder, patience, transport, limit, seed, base);
    }

    public DownloadPlan inOrder() {
        return new DownloadPlan(content, wanted, onlyFrom, true, patience, transport, limit, seed, base);
    }

    public DownloadPlan patience(Duration longest) {
        return new DownloadPlan(
                content, wanted, onlyFrom, isInOrder, Optional.of(longest), transport, limit, seed, base);
    }

    public DownloadPlan over(TransportChoice chosen) {
        return new DownloadPlan(content, wanted, onlyFrom, isInOrder, patience, chosen, limit, seed, base);
    }

    public DownloadPlan within(DownLimit shared) {
        return new DownloadPlan(content, wanted, onlyFrom, isInOrder, patience, transport, shared, seed, base);
    }

    public DownloadPlan against(LocalBase local) {
        return new DownloadPlan(
                content, wanted, onlyFrom, isInOrder, patience, transport, limit, seed, Optional.of(local));
    }
}
