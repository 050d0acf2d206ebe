package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Decides for one download which runs of blocks to ask from whom next.
 *
 * <p>It is told what peers hold, what arrives and what was verified; {@link #next} answers with the requests to make and to
 * withdraw. Not thread-safe. Calls that name a peer which has not joined or has left do nothing.
 */
public final class Selection {
    private final ChunkLayout layout;
    private final int chunkCount;
    private final ChunkBoard board;
    private final Rarity rarity;
    private final Map<PeerName, PeerQueue> peers = new LinkedHashMap<>();
    private final AskPace pace;
    private final OpenAsks asks;
    private final IdlePeers idlePeers;
    private final DeltaPreference deltaPreference;

    /** Null for a machine without a site. */
    private SiteImports site;

    private Selection(ChunkLayout layout, ChunkBoard board, DownLimit limit) {
        this.layout = layout;
        this.chunkCount = layout.chunkCount();
        this.board = board;
        this.rarity = board.rarity;
        this.pace = new AskPace(limit);
        this.asks = new OpenAsks(board, pace);
        this.idlePeers = new IdlePeers(peers.values(), board, asks);
        this.deltaPreference = new DeltaPreference(peers.values(), board);
    }

    /** @param missing the chunks that are wanted and not held yet */
    public static Selection rarestFirst(ChunkLayout layout, ChunkSet missing, DownLimit limit, long seed) {
        ChunkOrder order = ChunkOrder.shuffledInRuns(layout, seed);
        return new Selection(layout, new ChunkBoard(layout, missing, order), limit);
    }

    /** See {@link FetchOrder#FRONT_FIRST}. */
    public static Selection frontFirst(ChunkLayout layout, ChunkSet missing, DownLimit limit, long seed) {
        ChunkOrder order = ChunkOrder.shuffledInWindows(layout.chunkCount(), seed);
        return new Selection(layout, new ChunkBoard(layout, missing, order), limit);
    }

    /** Limits from now on what is requested from other sites. */
    public void locate(SiteView view, long nowNanos) {
        if (site == null) site = new SiteImports(view, layout, peers.values(), board, nowNanos);
        site.update(view, nowNanos);
    }

    public Optional<SiteImports> site() {
        return Optional.ofNullable(site);
    }

    /** Keeps {@link #site} current. {@link #next} does so too. */
    public void reviewSite(long nowNanos) {
        if (site != null) site.review(pace.isHeldBack(), nowNanos);
    }

    /**
     * Replaces the missing chunks by those that readers need, and returns them together with the begun chunks, which are finished.
     *
     * <p>Read-ahead is fetched in order from peers that hold everything. Once other downloaders are linked it is fetched rarest first,
     * so that readers at the same position of a file have something to give each other.
     */
    public ChunkSet demand(Demand demand) {
        ChunkSet wanted = ChunkSet.none(chunkCount);
        demand.chunks().forEach(wanted::add);
        boolean isSwarm = !peers.values().stream().allMatch(PeerQueue::isComplete);
        board.prioritize(isSwarm ? demand.urgent().stream() : demand.chunks());
        if (site != null) site.invalidate();
        return board.replaceMissing(wanted);
    }

    /** Blocks of a chunk that are there already though the chunk is not whole. */
    public void foundOnDisk(ChunkIndex chunk, BitSet blocks) {
        if (!board.isMissing(chunk) || blocks.isEmpty()) return;
        BegunChunk progress = board.begin(chunk);
        progress.foundOnDisk(blocks);
        withdrawNeedless(progress);
        board.settle(progress);
    }

    public void join(PeerName name, long nowNanos) {
        peers.putIfAbsent(name, new PeerQueue(name, chunkCount, nowNanos));
        peers.values().forEach(peer -> peer.isOneOf(peers.size()));
        if (site != null) site.invalidate();
    }

    /** The peer is gone: what it owes is asked from others. */
    public void leave(PeerName name) {
        PeerQueue peer = peers.remove(name);
        if (peer == null) return;
        if (site != null) site.lost(name);
        new ArrayList<>(peer.asks.values()).forEach(asks::close);
        if (!peer.isComplete()) forEachRank(peer, rarity::lostHolder);
    }

    /** What the peer holds; replaces what was known. Who leads and says again that it holds everything leads no more. */
    public void holds(PeerName name, ChunkSet chunks) {
        PeerQueue peer = peers.get(name);
        if (peer == null) return;
        if (peer.isComplete()) peer.endLeading();
        else forEachRank(peer, rarity::lostHolder);
        peer.hasToldMap = true;
        if (site != null) site.answered(name);
        peer.holds.clear();
        chunks.indexes().forEach(chunk -> peer.holds.add(board.rankOf(new ChunkIndex(chunk))));
        if (!peer.isComplete()) forEachRank(peer, rarity::gainedHolder);
        peer.nothingFoundAt = -1;
    }

    public void holdsMore(PeerName name, Iterable<ChunkIndex> chunks) {
        PeerQueue peer = peers.get(name);
        if (peer == null || peer.isComplete()) return;
        for (ChunkIndex chunk : chunks) {
            int rank = board.rankOf(chunk);
            if (peer.holds.add(rank)) rarity.gainedHolder(rank);
            if (site != null && site.gained(peer, rank)) board.begun(chunk).ifPresent(this::withdrawImports);
        }
        if (peer.isComplete()) forEachRank(peer, rarity::lostHolder);
        peer.nothingFoundAt = -1;
    }

    private void withdrawImports(BegunChunk chunk) {
        for (OpenAsk ask : List.copyOf(chunk.asks)) {
            if (!site.isNeighbor(ask.peer.name)) asks.withdraw(ask);
        }
    }

    /** What the peer, who holds more, wants to be asked for alone, besides what it suggested before. */
    public void suggested(PeerName name, List<ChunkIndex> chunks, long nowNanos) {
        PeerQueue peer = peers.get(name);
        if (peer == null) return;
        if (site != null && !peer.isLed()) site.invalidate();
        List<ChunkIndex> missing = chunks.stream().filter(board::isMissing).toList();
        peer.suggested(missing.stream().map(board::rankOf).toList(), nowNanos);
        missing.forEach(chunk -> board.begun(chunk).ifPresent(begun -> takeFromUnproven(begun, peer)));
    }

    /** What a leader suggests, nobody else is known to hold: who owes it and never gave anything is not waited for. */
    private void takeFromUnproven(BegunChunk chunk, PeerQueue leader) {
        for (OpenAsk ask : List.copyOf(chunk.asks)) {
            if (ask.peer != leader && !ask.peer.hasGiven()) asks.withdraw(ask);
        }
    }

    /** The peer does not hold the chunk after all. */
    public void lacks(PeerName name, ChunkIndex chunk) {
        PeerQueue peer = peers.get(name);
        int rank = board.rankOf(chunk);
        if (peer == null || !peer.holds.contains(rank)) return;
        if (peer.isComplete()) forEachRank(peer, rarity::gainedHolder);
        peer.holds.remove(rank);
        rarity.lostHolder(rank);
    }

    /**
     * Takes note that the peer delivered blocks.
     *
     * @param written those of them that had not come before, and so are this peer's gift
     */
    public void received(PeerName name, long askNumber, BlockRun run, BitSet written, long nowNanos) {
        OpenAsk ask = openAsk(name, askNumber);
        if (ask != null) ask.peer.delivered(ask, run.endBlock(), nowNanos);
        else showedLife(name, nowNanos);
        if (site != null) site.received(name, layout.lengthOf(run), nowNanos);
        if (board.isMissing(run.chunk()) && !written.isEmpty()) {
            BegunChunk chunk = board.begin(run.chunk());
            chunk.received(name, written);
            if (isWhole(ask)) asks.close(ask);
            withdrawNeedless(chunk);
            board.settle(chunk);
        } else if (isWhole(ask)) {
            asks.close(ask);
        }
    }

    /** The peer has the base, which saved most of the bytes of blocks of this size. */
    public void receivedSmallDelta(PeerName name, int sizeBytes, long nowNanos) {
        PeerQueue peer = peers.get(name);
        if (peer != null) deltaPreference.received(peer, sizeBytes, nowNanos);
    }

    /** Whether all blocks of the run are known to be there. */
    public boolean hasReceived(BlockRun run) {
        if (!board.isMissing(run.chunk())) return true;
        return board.begun(run.chunk()).filter(chunk -> chunk.hasReceived(run)).isPresent();
    }

    /** The peer is alive though it seems quiet: its blocks are being written. */
    public void showedLife(PeerName name, long nowNanos) {
        PeerQueue peer = peers.get(name);
        if (peer != null) peer.showedLife(nowNanos);
    }

    /** The peer will not answer this request. @return the chunk that it was for, unless it was over already */
    public Optional<ChunkIndex> refused(PeerName name, long askNumber) {
        OpenAsk ask = openAsk(name, askNumber);
        if (ask == null) return Optional.empty();
        asks.close(ask);
        return Optional.of(ask.run.chunk());
    }

    /** The peer has too much to do: it answers neither this request nor another one before then. */
    public void busy(PeerName name, long askNumber, long untilNanos, long nowNanos) {
        PeerQueue peer = peers.get(name);
        if (peer == null) return;
        refused(name, askNumber);
        peer.busyUntil(untilNanos, nowNanos);
    }

    /** The chunk is held from now on. */
    public void verified(ChunkIndex chunk) {
        board.verified(chunk).ifPresent(progress -> List.copyOf(progress.asks).forEach(asks::withdraw));
    }

    /** Who gave which blocks of an unfinished chunk. */
    public Map<PeerName, BitSet> giversOf(ChunkIndex chunk) {
        return board.begun(chunk).map(BegunChunk::givers).orElse(Map.of());
    }

    /** Blocks that turned out bad: they are asked for again. */
    public void forget(ChunkIndex chunk, BitSet blocks) {
        board.begun(chunk).ifPresent(progress -> {
            progress.forget(blocks);
            board.settle(progress);
        });
    }

    /** Withdraws everything; what came of it stays. */
    public List<Step> withdrawAll() {
        for (PeerQueue peer : peers.values()) List.copyOf(peer.asks.values()).forEach(asks::withdraw);
        return asks.takeWithdrawn();
    }

    /** What to ask and to withdraw now. */
    public List<Step> next(long nowNanos) {
        for (PeerQueue peer : peers.values()) {
            if (peer.endLeadingIfSilent(nowNanos) && site != null) site.invalidate();
            if (!peer.hasStalled(nowNanos)) continue;
            List.copyOf(peer.asks.values()).forEach(asks::withdraw);
            peer.stalled(nowNanos);
        }
        reviewSite(nowNanos);
        deltaPreference.review(nowNanos);
        pace.beginRound();
        List<Step> steps = asks.takeWithdrawn();
        List<PeerQueue> hungry = new ArrayList<>(peers.values());
        hungry.removeIf(peer -> peer.nothingFoundAt == board.supply());
        // one run each in turn, so that the first peer does not take a small file for itself
        while (!hungry.isEmpty()) hungry.removeIf(peer -> !askFreeRun(peer, nowNanos, steps));
        idlePeers.next(nowNanos, steps);
        return steps;
    }

    public boolean isDone() {
        return board.isDone();
    }

    /** A peer that could be asked for missing blocks, if nothing is requested, held back or being verified. */
    public Optional<PeerName> unusedSource(long nowNanos) {
        if (pace.isHeldBack() || peers.values().stream().anyMatch(peer -> !peer.asks.isEmpty()))
            return Optional.empty();
        return peers.values().stream()
                .filter(peer ->
                        !peer.isLed() && peer.allowed == null && peer.roomBlocks(nowNanos) > 0 && board.isUseful(peer))
                .map(peer -> peer.name)
                .findFirst()
                .filter(_ -> board.wholeChunks().isEmpty());
    }

    /** Whether anything is asked from somebody who is not known to have stalled. */
    public boolean isExpectingBlocks() {
        return peers.values().stream().anyMatch(peer -> !peer.asks.isEmpty() && !peer.isProbed());
    }

    /** Whether more would be asked for, but for the limit on what this agent receives. */
    public boolean isHeldBack() {
        return pace.isHeldBack();
    }

    /** How many of the missing chunks no joined peer holds; none while neighbors import them. */
    public int chunksWithoutHolder() {
        if (site != null && !site.needsOtherSites()) return 0;
        if (peers.values().stream().anyMatch(PeerQueue::isComplete)) return 0;
        return board.chunksWithoutPartialHolder();
    }

    /** Some of the missing chunks that no joined peer holds. */
    public List<ChunkIndex> chunksWithoutHolder(int max) {
        return chunksWithoutHolder() == 0 ? List.of() : board.chunksWithoutPartialHolder(max);
    }

    /** How the asking of each joined peer stands. */
    public List<QueueState> queues(long nowNanos) {
        return peers.values().stream()
                .map(peer -> peer.state(board.isUseful(peer), nowNanos))
                .toList();
    }

    /** The only peer that still owes something where nothing is left to ask for. */
    public Optional<PeerName> lastOwing() {
        if (!board.isNothingFree()) return Optional.empty();
        List<PeerQueue> owing =
                peers.values().stream().filter(peer -> !peer.asks.isEmpty()).toList();
        return owing.size() == 1 ? Optional.of(owing.getFirst().name) : Optional.empty();
    }

    /** Bytes that came of chunks that are not held yet. */
    public long begunBytes() {
        return board.begunBytes();
    }

    /** Chunks of which all blocks came, and that were neither verified nor forgotten. */
    public List<ChunkIndex> wholeChunks() {
        return board.wholeChunks();
    }

    /** Whether the peer holds a chunk that is missing here. */
    public boolean isUseful(PeerName name) {
        PeerQueue peer = peers.get(name);
        return peer != null && board.isUseful(peer);
    }

    /** The names of the joined peers that hold the chunk. */
    public List<PeerName> holdersOf(ChunkIndex chunk) {
        int rank = board.rankOf(chunk);
        return peers.values().stream()
                .filter(peer -> peer.holds.contains(rank))
                .map(peer -> peer.name)
                .toList();
    }

    /** Bytes asked from the peer and not received. */
    public long owedBytes(PeerName name) {
        PeerQueue peer = peers.get(name);
        return peer == null ? 0 : peer.owedBytes();
    }

    /** Bytes that may be asked from the peer at a time, at the rate that it has now. */
    long depthBytes(PeerName name, long nowNanos) {
        return peers.get(name).depthBytes(nowNanos);
    }

    private boolean askFreeRun(PeerQueue peer, long nowNanos, List<Step> steps) {
        int maxBlocks = asks.roomBlocks(peer, nowNanos);
        if (maxBlocks == 0) return false;
        BegunChunk chunk = board.chunkFor(peer);
        if (chunk == null) {
            peer.nothingFoundAt = board.supply();
            return false;
        }
        BlockRun run = chunk.freeRun(maxBlocks);
        if (!asks.admit(chunk, run, nowNanos)) return false;
        peer.current = chunk;
        steps.add(asks.ask(peer, chunk, run, null, nowNanos));
        return true;
    }

    /** Withdraws what was asked of the chunk and has all come by now from elsewhere. */
    private void withdrawNeedless(BegunChunk chunk) {
        for (OpenAsk ask : List.copyOf(chunk.asks)) {
            if (chunk.hasReceived(ask.run)) asks.withdraw(ask);
        }
    }

    private static boolean isWhole(OpenAsk ask) {
        return ask != null && ask.owedBlocks() == 0;
    }

    private OpenAsk openAsk(PeerName name, long number) {
        PeerQueue peer = peers.get(name);
        return peer == null ? null : peer.asks.get(number);
    }

    private static void forEachRank(PeerQueue peer, IntConsumer action) {
        for (int rank = peer.holds.next(0); rank >= 0; rank = peer.holds.next(rank + 1)) action.accept(rank);
    }
}
