package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.agent.content.store.Accepted;
import dev.fileswarm.agent.peer.selection.Demand;
import dev.fileswarm.agent.peer.selection.FetchOrder;
import dev.fileswarm.agent.peer.selection.Selection;
import dev.fileswarm.agent.peer.selection.SiteImports;
import dev.fileswarm.agent.peer.selection.Step;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.agent.swarm.diagnosis.Measurements;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * One download, thinking only: {@link #on} takes an event, {@link #act} answers with what to do now. The legal moves of its
 * state stand at {@link DownloadState}.
 *
 * <p>Pure and not thread-safe. {@code act} is to be called after events, and a few times a second without any.
 */
final class Download {
    private static final long ROOM_NANOS = 2_000_000_000L;
    private static final long IDLE_NANOS = 1_000_000_000L;

    /** An on-demand download keeps its links this long for the next reader. */
    private static final long LINGER_NANOS = 10_000_000_000L;

    private static final int MAX_BUSY_MILLIS = 30_000;
    private static final int MIN_BUSY_MILLIS = 50;

    private final DownloadPlan plan;
    private final ChunkLayout layout;
    private final WantedChunks chunks;
    private final Selection selection;
    private final Sources sources;
    private final ManifestFetch manifestFetch;
    private final BadChunks badChunks;
    private final Tally tally;
    private final PeerRoll peers;
    private final ChunkFaults faults;
    private final Account account;
    private final StallGuard stallGuard;
    private final SiteSearch siteSearch;
    private final List<DownloadAction> actions = new ArrayList<>();

    private DownloadState state = DownloadState.WAITING_FOR_SOURCES;
    /** Numbers of requests for hashes are negative, those of the selection are not. */
    private long lastHashAsk;

    private long nextRoomNanos;
    private long lastActiveNanos;
    private long waitingSinceNanos;

    /** Whether anything came since; a source that is asked again and again and gives nothing is none to wait for. */
    private boolean hasGained;

    private boolean needsManifest;

    /** When readers last needed a chunk; empty unless this is an on-demand download. */
    private OptionalLong lastDemandNanos = OptionalLong.empty();

    /**
     * @param held the chunks that an earlier run left
     * @param manifest null while it is not known
     */
    Download(DownloadPlan plan, ChunkSet held, Manifest manifest, long nowNanos) {
        this.plan = plan;
        this.layout = plan.content().layout();
        this.chunks = new WantedChunks(layout, plan.wanted(), held);
        this.nextRoomNanos = nowNanos;
        this.lastActiveNanos = nowNanos;
        this.waitingSinceNanos = nowNanos;
        this.selection = plan.order() == FetchOrder.FRONT_FIRST
                ? Selection.frontFirst(layout, chunks.missing(), plan.limit(), plan.seed())
                : Selection.rarestFirst(layout, chunks.missing(), plan.limit(), plan.seed());
        this.sources = new Sources(plan.onlyFrom(), plan.seed(), nowNanos);
        this.manifestFetch = new ManifestFetch(plan.content(), manifest, () -> --lastHashAsk);
        this.badChunks = new BadChunks(() -> --lastHashAsk);
        this.tally = new Tally(layout, nowNanos);
        this.peers = new PeerRoll(selection, sources, tally, manifestFetch, badChunks, actions);
        this.faults = new ChunkFaults(layout, selection, tally, badChunks, peers, actions, nowNanos);
        this.account = new Account(chunks, selection, tally, peers, sources, nowNanos);
        this.stallGuard = new StallGuard(selection);
        this.siteSearch = new SiteSearch(plan, selection, sources, nowNanos);
    }

    /** Blocks that an earlier run left of a chunk that is not held. */
    void foundOnDisk(ChunkIndex chunk, BitSet blocks) {
        selection.foundOnDisk(chunk, blocks);
        settleSparse(chunk);
    }

    /** Limits each wanted chunk to some blocks. The picker takes the others for present. Call this first. */
    void wantOnly(Map<ChunkIndex, BitSet> blocks) {
        plan.wanted().stream().forEach(chunk -> {
            chunks.wantOnly(chunk, blocks.get(chunk));
            selection.foundOnDisk(chunk, chunks.skipped(chunk));
        });
        siteSearch.takeNoShare();
        requireManifest();
    }

    /** A sparse chunk is done once its wanted blocks are here. It is not held, so it is not announced. */
    private void settleSparse(ChunkIndex chunk) {
        boolean isDone = chunks.isSparse() && selection.hasReceived(new BlockRun(chunk, 0, layout.blockCount(chunk)));
        if (isDone && chunks.verified(chunk)) selection.verified(chunk);
    }

    /** Makes the download wait for the manifest even if it wants no chunk. */
    void requireManifest() {
        needsManifest = true;
    }

    /** Asks the tracker only if the owners that are about to be linked fail, or take long. */
    void tryOwnersFirst(long nowNanos) {
        sources.findPause().postpone(nowNanos);
    }

    DownloadState state() {
        return state;
    }

    ChunkSet missing() {
        return chunks.missing();
    }

    SiteSearch siteSearch() {
        return siteSearch;
    }

    Selection selection() {
        return selection;
    }

    /** Whether anything is wanted of the peer: not of one that is to be dropped, nor of one that came and was not taken. */
    boolean isLinked(PeerName peer) {
        return peers.isLinked(peer);
    }

    void on(DownloadEvent event, long nowNanos) {
        if (state.isEnd()) return;
        switch (event) {
            case DownloadEvent.SourcesFound found -> siteSearch.found(found, nowNanos);
            case DownloadEvent.NotServed notServed -> {
                siteSearch.found(new DownloadEvent.SourcesFound(List.of()), nowNanos);
                sources.notServed(notServed.why());
            }
            case DownloadEvent.SourcesUnavailable unavailable -> sources.unavailable(unavailable.why(), nowNanos);
            case DownloadEvent.DialFailed failed -> peers.dialFailed(failed, nowNanos);
            case DownloadEvent.OfPeer ofPeer -> onPeer(ofPeer, nowNanos);
            case DownloadEvent.ManifestKept kept -> onManifestKept(kept, nowNanos);
            case DownloadEvent.BlocksCompared compared -> onBlocksCompared(compared, nowNanos);
            case DownloadEvent.ChunkRead read -> onChunkRead(read, nowNanos);
            case DownloadEvent.Demanded demanded -> onDemand(demanded.demand(), nowNanos);
            case DownloadEvent.Ended ended -> end(ended.end());
            case DownloadEvent.Pause pause -> pause();
            case DownloadEvent.Resume resume -> resume(nowNanos);
            case DownloadEvent.Cancel cancel -> cancel();
        }
    }

    /** What to do now, in this order. */
    List<DownloadAction> act(long nowNanos) {
        if (isRunning()) think(nowNanos);
        List<DownloadAction> taken = new ArrayList<>(actions);
        actions.clear();
        return taken;
    }

    DownloadProgress progress(long nowNanos) {
        return account.progress(state, nowNanos);
    }

    /** @param links what each link shows */
    Measurements measure(Function<PeerName, LinkGauge> links, double writingShare, long nowNanos) {
        return account.measure(stage(), links, writingShare, nowNanos);
    }

    private Measurements.Stage stage() {
        return switch (state) {
            case PAUSED -> Measurements.Stage.PAUSED;
            // at its end it is only named yet, and after it nobody asks
            case FINISHING, DONE, FAILED, CANCELLED -> Measurements.Stage.NAMING;
            case WAITING_FOR_SOURCES, FETCHING_MANIFEST, TRANSFERRING ->
                manifestFetch.isDone() ? Measurements.Stage.FETCHING : Measurements.Stage.WITHOUT_MANIFEST;
        };
    }

    DownloadSummary summary(DownloadEnd end, long nowNanos) {
        return account.summary(end, nowNanos);
    }

    private boolean isRunning() {
        return !state.isEnd() && state != DownloadState.PAUSED && state != DownloadState.FINISHING;
    }

    private void think(long nowNanos) {
        if (isDone(nowNanos)) {
            finish();
            return;
        }
        if (faults.failure().isPresent()) {
            end(faults.failure().get());
            return;
        }
        if (nextRoomNanos - nowNanos <= 0) {
            nextRoomNanos = nowNanos + ROOM_NANOS;
            peers.dropUnreadable(nowNanos);
            peers.makeRoom(nowNanos);
        }
        siteSearch.next(nowNanos);
        sources.next(chunks.missing(), nowNanos, actions);
        Optional<String> lost = sources.onlySourceLost();
        if (lost.isPresent()) {
            PeerName only = plan.onlyFrom().orElseThrow();
            end(new DownloadEnd.Failed(FailureReason.SOURCE_REFUSED, only + " cannot provide it: " + lost.get()));
            return;
        }
        if (siteSearch.isPending(nowNanos)) return;
        if (manifestFetch.isDone()) {
            faults.next(nowNanos);
            for (Step step : selection.next(nowNanos)) actions.add(toAction(step));
        } else {
            manifestFetch.next(nowNanos, actions);
        }
        Optional<DownloadEnd> stall = manifestFetch.isDone() ? stallGuard.check(nowNanos) : Optional.empty();
        stall.ifPresentOrElse(this::end, () -> moveBetweenWaitingAndWorking(nowNanos));
    }

    private boolean isDone(long nowNanos) {
        if (lastDemandNanos.isPresent()) return nowNanos - lastDemandNanos.getAsLong() > LINGER_NANOS;
        return selection.isDone() && (manifestFetch.isDone() || !needsManifest);
    }

    private void onDemand(Demand demand, long nowNanos) {
        if (lastDemandNanos.isEmpty() || !demand.isEmpty()) lastDemandNanos = OptionalLong.of(nowNanos);
        boolean wasIdle = selection.isDone();
        chunks.replaceMissing(selection.demand(demand));
        if (wasIdle && selection.chunksWithoutHolder() > 0) sources.findSoon(nowNanos);
    }

    private void moveBetweenWaitingAndWorking(long nowNanos) {
        DownloadState target = DownloadState.WAITING_FOR_SOURCES;
        boolean awaitsImports =
                selection.site().filter(SiteImports::awaitsImports).isPresent();
        if (!manifestFetch.isDone()) {
            if (manifestFetch.isWorking() || awaitsImports) target = DownloadState.FETCHING_MANIFEST;
        } else {
            boolean isFetching = selection.isExpectingBlocks() || selection.isHeldBack() || awaitsImports;
            boolean waitsForReaders = selection.isDone();
            hasGained |= waitsForReaders;
            if (isFetching || !badChunks.isEmpty() || waitsForReaders) lastActiveNanos = nowNanos;
            boolean isWorking = state == DownloadState.TRANSFERRING || lastActiveNanos == nowNanos;
            if (isWorking && nowNanos - lastActiveNanos < IDLE_NANOS) target = DownloadState.TRANSFERRING;
        }
        if (target != state) {
            move(target);
            if (target == DownloadState.WAITING_FOR_SOURCES) beginToWait(nowNanos);
        }
        if (target != DownloadState.WAITING_FOR_SOURCES || plan.patience().isEmpty()) return;
        long overdueNanos = nowNanos - waitingSinceNanos - plan.patience().get().toNanos();
        if (overdueNanos > 0 && (overdueNanos > plan.busyGrace().toNanos() || !hasBusyHolder(nowNanos))) {
            end(new DownloadEnd.Failed(FailureReason.NO_SOURCE, "gave up: " + account.whyGivenUp()));
        }
    }

    private boolean hasBusyHolder(long nowNanos) {
        return selection.queues(nowNanos).stream().anyMatch(queue -> queue.isUseful() && queue.isBusy());
    }

    private void beginToWait(long nowNanos) {
        if (hasGained) waitingSinceNanos = nowNanos;
        hasGained = false;
        sources.findSoon(nowNanos);
    }

    private void finish() {
        move(DownloadState.FINISHING);
        peers.dropAll(Follow.Wish.DONE);
        if (chunks.isWholeContentHeld()) {
            actions.add(new DownloadAction.Finish());
        } else {
            end(new DownloadEnd.ChosenChunksFetched());
        }
    }

    private void end(DownloadEnd end) {
        if (end instanceof DownloadEnd.ChosenChunksFetched && state != DownloadState.FINISHING)
            move(DownloadState.FINISHING);
        move(
                switch (end) {
                    case DownloadEnd.Finished finished -> DownloadState.DONE;
                    case DownloadEnd.ChosenChunksFetched fetched -> DownloadState.DONE;
                    case DownloadEnd.Failed failed -> DownloadState.FAILED;
                    case DownloadEnd.Cancelled cancelled -> DownloadState.CANCELLED;
                });
        peers.dropAll(state == DownloadState.DONE ? Follow.Wish.DONE : Follow.Wish.STOPPED);
        actions.add(new DownloadAction.TellEnd(end));
    }

    private void pause() {
        if (!isRunning()) return;
        move(DownloadState.PAUSED);
        for (Step step : selection.withdrawAll()) actions.add(toAction(step));
    }

    private void resume(long nowNanos) {
        if (state != DownloadState.PAUSED) return;
        move(DownloadState.WAITING_FOR_SOURCES);
        waitingSinceNanos = nowNanos;
        lastActiveNanos = nowNanos;
        badChunks.resumed(nowNanos);
        sources.findSoon(nowNanos);
    }

    /** A file that is getting its name right now is left to get it. */
    private void cancel() {
        if (state == DownloadState.FINISHING) return;
        end(new DownloadEnd.Cancelled());
    }

    private void move(DownloadState next) {
        if (!state.mayBecome(next))
            throw new IllegalStateException("a download cannot go from " + state + " to " + next);
        state = next;
    }

    private static boolean isSetback(DownloadEvent.OfPeer event) {
        return switch (event) {
            case DownloadEvent.Holds holds -> !holds.chunks().isComplete();
            case DownloadEvent.Busy _, DownloadEvent.Refused _, DownloadEvent.Gone _ -> true;
            default -> false;
        };
    }

    private void onPeer(DownloadEvent.OfPeer event, long nowNanos) {
        PeerName peer = event.peer();
        if (isSetback(event)) sources.findPause().endPostponement(nowNanos);
        switch (event) {
            case DownloadEvent.Linked newcomer
            when state == DownloadState.FINISHING -> {} // nothing is wanted of it any more
            case DownloadEvent.Linked newcomer -> {
                siteSearch.linked(peer);
                peers.linked(peer, nowNanos);
            }
            case DownloadEvent.Offers _ -> peers.hasHashes(peer, nowNanos);
            case DownloadEvent.Holds holds -> peers.holds(peer, holds.chunks(), nowNanos);
            case DownloadEvent.HoldsMore more -> peers.holdsMore(peer, more.chunks(), nowNanos);
            case DownloadEvent.Suggested suggested -> {
                // A super-seeder suggests any chunk, so a download of chosen chunks would mostly wait for it.
                // A download that has not asked the tracker knows no peer from which it could get the others.
                if (plan.wanted().isComplete()
                        && !chunks.isSparse()
                        && !sources.findPause().isPostponed()) selection.suggested(peer, suggested.chunks(), nowNanos);
            }
            case DownloadEvent.Writing writing -> selection.showedLife(peer, nowNanos);
            case DownloadEvent.SmallDeltaCame delta -> selection.receivedSmallDelta(peer, delta.sizeBytes(), nowNanos);
            case DownloadEvent.BlocksCame blocks -> onBlocks(blocks, nowNanos);
            case DownloadEvent.HashesCame hashes -> onHashes(hashes, nowNanos);
            case DownloadEvent.Busy busy -> onBusy(busy, nowNanos);
            case DownloadEvent.Refused refused -> onRefused(refused, nowNanos);
            case DownloadEvent.Gone gone -> peers.gone(gone, nowNanos);
        }
    }

    private void onBlocks(DownloadEvent.BlocksCame event, long nowNanos) {
        PeerName peer = event.peer();
        ChunkIndex chunk = event.run().chunk();
        selection.received(peer, event.ask(), event.run(), event.written(), nowNanos);
        long freshBytes = tally.came(peer, event.run(), event.written(), nowNanos);
        if (freshBytes > 0) {
            hasGained = true;
            sources.gave(peer);
        }
        // a block that nobody told of, though it was written: another link's thread is about to, or something was lost
        boolean isDuplicate = event.accepted() == Accepted.DUPLICATE;
        if (isDuplicate && !selection.hasReceived(event.run())) actions.add(new DownloadAction.ReadChunk(chunk));
        switch (event.accepted()) {
            case INCOMPLETE, DUPLICATE -> settleSparse(chunk);
            case VERIFIED -> verified(chunk, nowNanos);
            case CORRUPT -> corrupt(chunk, nowNanos);
        }
    }

    private void verified(ChunkIndex chunk, long nowNanos) {
        if (!chunks.verified(chunk)) return;
        if (chunks.verifiedCount() == 1) sources.holdsFirst(nowNanos);
        selection.verified(chunk);
        faults.verified(chunk);
        actions.add(new DownloadAction.TellVerified(chunk));
    }

    private void corrupt(ChunkIndex chunk, long nowNanos) {
        if (chunks.isMissing(chunk)) faults.corrupt(chunk, nowNanos);
    }

    private void onBlocksCompared(DownloadEvent.BlocksCompared event, long nowNanos) {
        // A download that looked small because of a wrong local copy needs its swarm after all.
        if (2 * event.bad().cardinality() > plan.content().layout().blockCount(event.chunk()))
            sources.findPause().endPostponement(nowNanos);
        if (badChunks.isInquiring(event.chunk())) faults.compared(event.chunk(), event.bad(), nowNanos);
    }

    private void onChunkRead(DownloadEvent.ChunkRead event, long nowNanos) {
        if (event.isHeld()) {
            verified(event.chunk(), nowNanos);
        } else if (event.isCorrupt()) {
            corrupt(event.chunk(), nowNanos);
        } else if (!event.missingBlocks().isEmpty()) { // else whoever writes the last ones judges it, and tells
            selection.forget(event.chunk(), event.missingBlocks());
            BitSet present = new BitSet();
            present.set(0, layout.blockCount(event.chunk()));
            present.andNot(event.missingBlocks());
            present.or(chunks.skipped(event.chunk()));
            foundOnDisk(event.chunk(), present);
        }
    }

    private void onHashes(DownloadEvent.HashesCame event, long nowNanos) {
        if (!peers.isLinked(event.peer())) return;
        try {
            if (manifestFetch.isDone()) badChunks.received(event, manifestFetch.manifest(), nowNanos, actions);
            else manifestFetch.received(event, nowNanos, actions);
        } catch (UnprovenException e) {
            peers.blame(event.peer(), "sent wrong hashes: " + e.getMessage(), nowNanos);
        }
    }

    private void onManifestKept(DownloadEvent.ManifestKept event, long nowNanos) {
        hasGained = true;
        manifestFetch.kept(event.manifest());
        event.held().indexes().mapToObj(ChunkIndex::new).forEach(chunk -> verified(chunk, nowNanos));
        chunks.found(event.held());
    }

    private void onBusy(DownloadEvent.Busy event, long nowNanos) {
        long untilNanos =
                nowNanos + Math.clamp(event.retryAfterMillis(), MIN_BUSY_MILLIS, MAX_BUSY_MILLIS) * 1_000_000L;
        if (manifestFetch.busy(event.peer(), event.ask(), untilNanos) || badChunks.busy(event.ask(), untilNanos))
            return;
        selection.busy(event.peer(), event.ask(), untilNanos, nowNanos);
    }

    private void onRefused(DownloadEvent.Refused event, long nowNanos) {
        PeerName peer = event.peer();
        boolean isForHashes =
                manifestFetch.refused(peer, event.ask(), nowNanos) || badChunks.refused(event.ask(), nowNanos);
        Optional<ChunkIndex> chunk = isForHashes ? Optional.empty() : selection.refused(peer, event.ask());
        boolean lacksIt = event.reason() == RefuseReason.NOT_HELD || event.reason() == RefuseReason.READ_FAILED;
        if (lacksIt) chunk.ifPresent(lacked -> selection.lacks(peer, lacked));
        peers.refused(peer, event.reason(), event.why(), nowNanos);
    }

    private static DownloadAction toAction(Step step) {
        return switch (step) {
            case Step.Ask ask -> new DownloadAction.AskBlocks(ask.peer(), ask.ask(), ask.run());
            case Step.Withdraw withdraw -> new DownloadAction.Withdraw(withdraw.peer(), withdraw.ask());
        };
    }
}
