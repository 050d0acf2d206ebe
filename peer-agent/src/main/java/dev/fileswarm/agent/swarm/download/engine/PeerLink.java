package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Accepted;
import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.peer.transfer.Carried;
import dev.fileswarm.agent.peer.transfer.Follower;
import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Scope;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * One peer's link as a download uses it: hears the peer on the link's reader thread, has its blocks written behind that thread,
 * and knows which request on the link is which ask of the download. What ends a request waits for the blocks that came before it.
 * The maps belong to the download's owner thread.
 */
final class PeerLink implements Follower {
    /** What a link needs of its download; called on the link's reader thread or, for its blocks, behind it. */
    interface Inbox {
        /**
         * Writes and verifies blocks; null if that failed or nobody wants them any more.
         *
         * @param written gets those that had not come from elsewhere
         */
        Accepted write(BlockRun run, ByteBuffer data, BitSet written, Runnable awaitTurn);

        /** Blocks that were asked for took this many bytes fewer on the wire. */
        void saved(int bytes);

        /** Has the event told on the owner thread, unless the link was dropped by then. Waits while the queue is full. */
        void post(PeerLink link, LongFunction<DownloadEvent.OfPeer> event, int request, boolean isLast);
    }

    private static final int NO_REQUEST = 0;

    private final PeerName name;
    private final RemotePeer remote;
    private final Scope scope;
    private final Optional<LocalBase> base;
    private final Inbox inbox;
    private volatile Carried carriedAtEnd;
    private final Map<Integer, Long> askByRequest = new HashMap<>();
    private final Map<Long, Integer> requestByAsk = new HashMap<>();
    private final WriteBehind behind;
    private final LinkMeter meter; // the owner thread's

    PeerLink(PeerName name, RemotePeer remote, DownloadPlan plan, Scope scope, Inbox inbox, Clock clock) {
        this.name = name;
        this.remote = remote;
        this.scope = scope;
        this.base = plan.base();
        this.inbox = inbox;
        this.behind = new WriteBehind("fileswarm-blocks-" + name, clock);
        this.meter = new LinkMeter(remote.datagrams(), clock.nanos());
    }

    @Override
    public Scope scope() {
        return scope;
    }

    @Override
    public Optional<LocalBase> base() {
        return base;
    }

    PeerName name() {
        return name;
    }

    RemotePeer remote() {
        return remote;
    }

    /** Which transport carried how much so far. */
    Carried carried() {
        Carried atEnd = carriedAtEnd;
        return atEnd != null ? atEnd : remote.carried(this);
    }

    void sample(long nowNanos) {
        meter.sample(behind.workedNanos(), remote.datagrams(), nowNanos);
    }

    LinkGauge gauge() {
        return meter.gauge();
    }

    /** Whether blocks of this peer came that are not written yet. */
    boolean isWriting() {
        return behind.isBusy();
    }

    /** Remembers a request. */
    void asked(long ask, int request) {
        askByRequest.put(request, ask);
        requestByAsk.put(ask, request);
    }

    /** The ask that the request stands for, 0 if it is over; forgets it if this was its end. */
    long ask(int request, boolean isLast) {
        Long ask = isLast ? askByRequest.remove(request) : askByRequest.get(request);
        if (ask == null) return 0;
        if (isLast) requestByAsk.remove(ask);
        return ask;
    }

    void withdraw(long ask) {
        Integer request = requestByAsk.remove(ask);
        if (request == null) return;
        askByRequest.remove(request);
        remote.cancel(request);
    }

    @Override
    public void holds(ChunkSet chunks) {
        inbox.post(this, ask -> new DownloadEvent.Holds(name, chunks), NO_REQUEST, false);
    }

    @Override
    public void holdsMore(List<ChunkIndex> chunks) {
        inbox.post(this, ask -> new DownloadEvent.HoldsMore(name, chunks), NO_REQUEST, false);
    }

    @Override
    public void suggests(List<ChunkIndex> chunks) {
        inbox.post(this, ask -> new DownloadEvent.Suggested(name, chunks), NO_REQUEST, false);
    }

    @Override
    public void compressed(int savedBytes) {
        inbox.saved(savedBytes);
    }

    @Override
    public void smallDelta(int sizeBytes) {
        inbox.post(this, ask -> new DownloadEvent.SmallDeltaCame(name, sizeBytes), NO_REQUEST, false);
    }

    @Override
    public void blocks(int request, BlockRun blocks, ByteBuffer data, boolean last) {
        behind.put(data, (copy, awaitTurn) -> write(request, blocks, copy, last, awaitTurn));
    }

    private void write(int request, BlockRun blocks, ByteBuffer data, boolean last, Runnable awaitTurn) {
        BitSet written = new BitSet();
        Accepted accepted = inbox.write(blocks, data, written, awaitTurn);
        if (accepted == null) return;
        awaitTurn.run(); // duplicates have not waited yet

        inbox.post(this, ask -> new DownloadEvent.BlocksCame(name, ask, blocks, written, accepted), request, last);
    }

    @Override
    public void hashes(int request, int first, byte[] hashes) {
        inbox.post(this, ask -> new DownloadEvent.HashesCame(name, ask, first, hashes), request, true);
    }

    @Override
    public void busy(int request, int retryAfterMillis) {
        behind.drain();
        inbox.post(this, ask -> new DownloadEvent.Busy(name, ask, retryAfterMillis), request, true);
    }

    @Override
    public void refused(int request, RefuseReason reason, String why) {
        behind.drain();
        inbox.post(this, ask -> new DownloadEvent.Refused(name, ask, reason, why), request, true);
    }

    @Override
    public void gone(CloseReason reason, String why) {
        behind.drain();
        carriedAtEnd = remote.carried(this);
        inbox.post(this, ask -> new DownloadEvent.Gone(name, reason, why), NO_REQUEST, true);
    }
}
