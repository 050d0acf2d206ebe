package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.name.PeerName;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Limits what a download requests from other sites, so that each chunk enters its site about once.
 *
 * <ul>
 *   <li>A chunk that a neighbor holds is not imported, unless that neighbor is slow.
 *   <li>An importer imports its {@linkplain Shares share}. While it is idle, it takes over the chunks that do not arrive.
 *   <li>Any machine imports what a super-seeder suggests to it, because no other machine is offered that chunk.
 *   <li>A machine without a share imports for itself only once its site has stopped supplying it.
 * </ul>
 *
 * <p>Pure and not thread-safe.
 */
@NullMarked
public final class SiteImports {
    private static final long REVIEW_NANOS = 250_000_000L;

    /** A machine without a share waits for this many take-overs before it looks outside, and as long again before it imports. */
    private static final int STARVED_PERIODS = 2;

    private final Collection<PeerQueue> peers;
    private final ChunkBoard board;
    private final Neighbors neighbors;
    private final SitePace pace;

    /** The missing chunks that no dependable neighbor holds. */
    private final RankSet absent;

    /** The absent chunks that this machine imports. */
    private final RankSet share;

    /** The chunks that linked peers in other sites would serve now. */
    private final RankSet offered;

    private final RankSet nothing;

    /** By rank, how long the chunk was absent and offered while this machine had nothing to import. */
    private final long[] overdueNanos;

    private long reviewedNanos;
    private long receivedNanos;
    private long starvedNanos;
    private boolean isStale = true;
    private boolean isIndependent;
    private boolean needsOtherSites;

    SiteImports(SiteView view, ChunkLayout layout, Collection<PeerQueue> peers, ChunkBoard board, long nowNanos) {
        this.peers = peers;
        this.board = board;
        this.neighbors = new Neighbors(view, nowNanos);
        this.pace = new SitePace(layout, nowNanos);
        this.absent = new RankSet(layout.chunkCount());
        this.share = new RankSet(layout.chunkCount());
        this.offered = new RankSet(layout.chunkCount());
        this.nothing = new RankSet(layout.chunkCount());
        this.overdueNanos = new long[layout.chunkCount()];
        this.reviewedNanos = nowNanos;
        this.receivedNanos = nowNanos;
        peers.stream().filter(peer -> peer.hasToldMap).forEach(peer -> neighbors.answered(peer.name));
    }

    public SiteView view() {
        return neighbors.view();
    }

    public boolean isNeighbor(PeerName peer) {
        return neighbors.contains(peer);
    }

    /** Whether the download should have links to other sites. */
    public boolean needsOtherSites() {
        return needsOtherSites;
    }

    /** Whether a download that receives nothing is waiting for its neighbors' imports, and not for a source. */
    public boolean awaitsImports() {
        return !needsOtherSites || (absent.firstCommon(offered) >= 0 && share.firstCommon(offered) < 0);
    }

    public boolean isReceiving(long nowNanos) {
        return nowNanos - receivedNanos < pace.patienceNanos();
    }

    /** The missing chunks that are not in the site yet. */
    public int absentChunks() {
        return absent.size();
    }

    /** The peer has sent its map, or has refused a link for lack of room. */
    public void answered(PeerName peer) {
        neighbors.answered(peer);
        invalidate();
    }

    /** The peer has left, or cannot be reached. */
    public void lost(PeerName peer) {
        neighbors.lost(peer);
        invalidate();
    }

    void update(SiteView view, long nowNanos) {
        neighbors.update(view, nowNanos);
        invalidate();
    }

    /** Has the limits recomputed before the next request. */
    void invalidate() {
        isStale = true;
    }

    /** The peer holds one more chunk. Returns whether the site has gained it thereby. */
    boolean gained(PeerQueue peer, int rank) {
        if (!isDependable(peer)) return false;
        share.remove(rank);
        return absent.remove(rank);
    }

    void received(PeerName peer, long bytes, long nowNanos) {
        receivedNanos = nowNanos;
        starvedNanos = 0;
        if (isNeighbor(peer)) pace.receivedFrom(peer, bytes);
        else pace.imported(bytes, nowNanos);
    }

    /**
     * Brings the peers' limits up to date. Call it before each round of requests.
     *
     * @param isHeldBack whether the agent's own rate limit is what slows the download
     */
    void review(boolean isHeldBack, long nowNanos) {
        if (peers.stream().noneMatch(PeerQueue::owesImports)) pace.notImporting(nowNanos);
        if (!isStale && nowNanos - reviewedNanos < REVIEW_NANOS) return;
        // A longer gap means that this download was paused, which says nothing about the others.
        long elapsedNanos = Math.min(nowNanos - reviewedNanos, 2 * REVIEW_NANOS);
        reviewedNanos = nowNanos;
        isStale = false;

        pace.review(isHeldBack ? Set.of() : usefulNeighbors(), backlogChunks(), nowNanos);
        survey();
        List<PeerName> others = neighbors.otherImporters(nowNanos).stream()
                .filter(name -> !pace.isSlow(name))
                .toList();
        if (neighbors.hasNoShare() && !isIndependent) awaitSupply(others, elapsedNanos, nowNanos);
        else divide(isIndependent ? List.of() : others, elapsedNanos, nowNanos);
        limitPeers(nowNanos);
    }

    private Set<PeerName> usefulNeighbors() {
        Set<PeerName> useful = new HashSet<>();
        for (PeerQueue peer : peers) {
            boolean isAwaited = !peer.asks.isEmpty() || (!peer.isLed() && board.hasFree(peer.holds, null));
            if (isNeighbor(peer.name) && isAwaited) useful.add(peer.name);
        }
        return useful;
    }

    private int backlogChunks() {
        RankSet missing = new RankSet(overdueNanos.length);
        board.copyMissingTo(missing);
        int all = missing.size();
        for (PeerQueue peer : peers) {
            if (isNeighbor(peer.name) && !peer.isLed()) missing.removeAll(peer.holds);
        }
        return all - missing.size();
    }

    private void survey() {
        board.copyMissingTo(absent);
        offered.clear();
        for (PeerQueue peer : peers) {
            // A super-seeder serves only what it suggests, so the rest of what it holds does not count.
            if (peer.isLed()) continue;
            if (isDependable(peer)) absent.removeAll(peer.holds);
            else if (!isNeighbor(peer.name)) offered.addAll(peer.holds);
        }
    }

    private boolean isDependable(PeerQueue peer) {
        return isNeighbor(peer.name) && !pace.isSlow(peer.name);
    }

    private void awaitSupply(List<PeerName> importers, long elapsedNanos, long nowNanos) {
        share.clear();
        long limitNanos = STARVED_PERIODS * pace.patienceNanos();
        boolean isAlone = importers.isEmpty() && peers.stream().noneMatch(this::isDependable);
        needsOtherSites = isAlone || nowNanos - receivedNanos > limitNanos;
        if (needsOtherSites && absent.firstCommon(offered) >= 0) starvedNanos += elapsedNanos;
        isIndependent = starvedNanos > (importers.isEmpty() ? 0 : limitNanos);
    }

    private void divide(List<PeerName> others, long elapsedNanos, long nowNanos) {
        needsOtherSites = true;
        boolean isIdle = !board.hasFree(offered, share)
                && peers.stream().noneMatch(peer -> peer.owesImports() && peer.isDelivering(nowNanos));
        share.clear();
        if (neighbors.isJoining(nowNanos) && !others.isEmpty()) return;
        long patienceNanos = pace.patienceNanos();
        for (int rank = absent.next(0); rank >= 0; rank = absent.next(rank + 1)) {
            if (isIdle && offered.contains(rank)) overdueNanos[rank] += elapsedNanos;
            int position = Shares.position(board.chunkAt(rank), view().self(), others);
            if (overdueNanos[rank] >= position * patienceNanos) share.add(rank);
        }
    }

    private void limitPeers(long nowNanos) {
        boolean awaitsHolders = neighbors.awaitsHolders(nowNanos);
        boolean hasSeed = peers.stream().anyMatch(peer -> peer.isComplete() && isDependable(peer));
        for (PeerQueue peer : peers) {
            if (isNeighbor(peer.name)) peer.allow(null);
            else if (awaitsHolders || (hasSeed && peer.isComplete())) peer.allow(nothing);
            else peer.allow(peer.isLed() ? absent : share);
        }
    }
}
