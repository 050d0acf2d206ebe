package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.name.PeerName;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** What one peer holds, what it was asked for and how fast it answers. */
final class PeerQueue {
    /** Fewer than the protocol allows on a link, since other downloads may use the same link. */
    static final int MAX_ASKS = 400;

    private static final double RATE_MEMORY_SECONDS = 2;

    /** A few round trips of a long path: what comes while a link still finds its rate is many times what came before. */
    private static final double RECENT_MEMORY_SECONDS = 0.3;

    private static final double DEFAULT_LATENCY_SECONDS = 0.05;
    private static final double DEFAULT_BYTES_PER_SECOND = 1 << 20;
    private static final double MIN_BYTES_PER_SECOND = 1024;

    /** Of a peer that has given nothing yet, after half a second without an answer, an eighth of the default is expected. */
    private static final double SILENCE_WEIGHT = 16;

    private static final double MIN_STALL_SECONDS = 4;
    private static final double UNMEASURED_STALL_SECONDS = 8;
    private static final double MAX_STALL_SECONDS = 30;
    /** A probe stays open for long: it is what a peer that wakes up answers first. */
    private static final double PROBE_STALL_SECONDS = 20;

    private static final long LEADING_SILENCE_NANOS = 2_000_000_000L;

    private static final long DOUBT_NANOS = 1_000_000_000L;
    private static final long STALL_PAUSE_NANOS = 1_000_000_000L;
    private static final long MAX_STALL_PAUSE_NANOS = 10_000_000_000L;

    final PeerName name;
    final RankSet holds;
    final SequencedMap<Long, OpenAsk> asks = new LinkedHashMap<>();

    private final QueueDepth depth = new QueueDepth();
    private final RateMeter rate;
    private final RateMeter recentRate;
    private final int chunkCount;

    /** What it wants to be asked for alone; null while it may be asked for anything. */
    RankSet suggested;

    /** The chunks that may be imported from a peer in another site; null for any other peer. */
    RankSet allowed;

    boolean hasToldMap;
    boolean hasBase;

    /** Whether {@link DeltaPreference} leaves new requests to other peers. */
    boolean isOnStandby;

    private long ledNanos;

    BegunChunk current;
    /** The state of the supply at which nothing was found for this peer; it need not look again before that changes. */
    long nothingFoundAt = -1;

    long nextTakeoverNanos;
    private long notBeforeNanos;
    private boolean hasSaidBusy;
    private long busyUntilNanos; // means nothing before it has said so
    private long owedBytes;
    private long quietSinceNanos;

    /** When the silence began that made it stall, while that lasts: asking again does not end it. */
    private OptionalLong stalledSinceNanos = OptionalLong.empty();
    /** Least time from a request to its first bytes, seen where nothing was asked before it. */
    private double latencySeconds = Double.MAX_VALUE;

    /** The rate when something last came; the present one fades in silence. */
    private double lastBytesPerSecond;

    private boolean awaitsFirstBytes;
    private boolean measured;
    private boolean probing;
    private boolean isDoubted;
    private int stalls;
    private int refusals; // since it last gave something

    PeerQueue(PeerName name, int chunkCount, long nowNanos) {
        this.name = name;
        this.chunkCount = chunkCount;
        this.holds = new RankSet(chunkCount);
        this.rate = new RateMeter(RATE_MEMORY_SECONDS, nowNanos);
        this.recentRate = new RateMeter(RECENT_MEMORY_SECONDS, nowNanos);
        this.notBeforeNanos = nowNanos;
        this.quietSinceNanos = nowNanos;
        this.nextTakeoverNanos = nowNanos;
    }

    /** The peer tells what to ask it for, besides what it told before. */
    void suggested(Iterable<Integer> ranks, long nowNanos) {
        ledNanos = nowNanos;
        nothingFoundAt = -1;
        if (suggested == null) suggested = new RankSet(chunkCount);
        for (int rank : ranks) suggested.add(rank);
    }

    /**
     * It may be asked for whatever it holds, and is by all whom it led, at the same moment. Its rate was measured while it served a
     * few at a time: if each asked for what that promises, all would wait for it in the end while their own lines are idle.
     */
    void endLeading() {
        if (isLed() && measured) depth.shrink();
        suggested = null;
        nothingFoundAt = -1;
    }

    /** So many are linked. */
    void isOneOf(int linked) {
        depth.isOneOf(linked);
    }

    boolean isLed() {
        return suggested != null;
    }

    void allow(RankSet ranks) {
        allowed = ranks;
        nothingFoundAt = -1;
    }

    boolean owesImports() {
        return allowed != null && !asks.isEmpty();
    }

    boolean isAllowed(int rank) {
        return allowed == null || allowed.contains(rank);
    }

    boolean mayBeAskedFor(int rank) {
        return holds.contains(rank) && isAllowed(rank) && (!isLed() || suggested.contains(rank));
    }

    /** A peer that leads and then tells nothing more is asked for whatever it holds. Returns whether that begins now. */
    boolean endLeadingIfSilent(long nowNanos) {
        if (!isLed() || !asks.isEmpty() || nowNanos - ledNanos < LEADING_SILENCE_NANOS) return false;
        endLeading();
        return true;
    }

    boolean isComplete() {
        return holds.size() == chunkCount;
    }

    /** Blocks that the next request to it may have; 0 if it shall not be asked now. */
    int roomBlocks(long nowNanos) {
        if (isOnStandby || nowNanos - notBeforeNanos < 0 || asks.size() >= MAX_ASKS) return 0;
        if (probing) return asks.isEmpty() ? QueueDepth.MIN_RUN_BLOCKS : 0;
        long depthBytes = depthBytes(nowNanos);
        if (asks.isEmpty()) return depth.runBlocks(depthBytes);
        long roomBlocks = (depthBytes - owedBytes) / ChunkLayout.BLOCK_BYTES;
        int runBlocks = depth.runBlocks(depthBytes);
        return roomBlocks >= runBlocks ? runBlocks : 0;
    }

    long depthBytes(long nowNanos) {
        if (!asks.isEmpty()) {
            rate.passTo(nowNanos);
            recentRate.passTo(nowNanos);
        }
        return depth.bytes(rate.perSecond(), recentRate.perSecond(), latencyOr(0));
    }

    void asked(OpenAsk ask, long nowNanos) {
        if (asks.isEmpty()) {
            rate.skipTo(nowNanos);
            recentRate.skipTo(nowNanos);
            quietSinceNanos = nowNanos;
            awaitsFirstBytes = true;
        }
        asks.put(ask.number, ask);
        owedBytes += ask.owedBytes();
    }

    void ended(OpenAsk ask) {
        if (asks.remove(ask.number) != null) owedBytes -= ask.owedBytes();
    }

    void delivered(OpenAsk ask, int endBlock, long nowNanos) {
        if (awaitsFirstBytes) latencySeconds = Math.min(latencySeconds, (nowNanos - quietSinceNanos) / 1e9);
        awaitsFirstBytes = false;
        long bytes = ask.deliveredTo(endBlock);
        owedBytes -= bytes;
        rate.add(bytes, nowNanos);
        recentRate.add(bytes, nowNanos);
        lastBytesPerSecond = rate.perSecond();
        depth.arrived(bytes);
        measured = true;
        refusals = 0;
        probing = false;
        stalledSinceNanos = OptionalLong.empty();
        isDoubted = false;
        quietSinceNanos = nowNanos;
        ledNanos = nowNanos;
        if (ask.owedBlocks() == 0 && stalls > 0) stalls--;
    }

    boolean hasGiven() {
        return measured;
    }

    /** Whether it stalled and has not been heard of since. */
    boolean isProbed() {
        return probing;
    }

    /** Whether what is asked of it had better be asked of another as well: it stalled, or has not shown yet that it gives anything. */
    boolean isDoubtful(long nowNanos) {
        return probing || isDoubted || !measured && !asks.isEmpty() && nowNanos - quietSinceNanos > DOUBT_NANOS;
    }

    /** Whether it has given something, and has not been silent for long about what it owes. */
    boolean isDelivering(long nowNanos) {
        return measured && !isDoubtful(nowNanos) && nowNanos - quietSinceNanos <= DOUBT_NANOS;
    }

    /** It was asked for what another owed, and gave nothing: it is no help until it has given something. */
    void doubted() {
        isDoubted = true;
    }

    /** It is alive, though its bytes are not counted yet: they are being written. */
    void showedLife(long nowNanos) {
        quietSinceNanos = nowNanos;
    }

    boolean hasStalled(long nowNanos) {
        return !asks.isEmpty() && (nowNanos - quietSinceNanos) / 1e9 > stallSeconds();
    }

    /** Its asks were taken back: from now on it is asked for little, and after a pause that doubles. */
    void stalled(long nowNanos) {
        probing = true;
        if (stalledSinceNanos.isEmpty()) stalledSinceNanos = OptionalLong.of(quietSinceNanos);
        depth.shrink();
        long pause = Math.min(MAX_STALL_PAUSE_NANOS, STALL_PAUSE_NANOS << Math.min(stalls, 10));
        stalls++;
        notBeforeNanos = nowNanos + pause;
    }

    /** Who is refused again, and was given nothing in between, waits twice as long: many want what few give. */
    void busyUntil(long nanos, long nowNanos) {
        depth.shrink();
        boolean isAnotherTime = nowNanos - notBeforeNanos >= 0; // and no other request of the same time
        if (isAnotherTime) refusals++;
        busyUntilNanos = nowNanos + Math.min(refusals, 2) * (nanos - nowNanos);
        hasSaidBusy = true;
        stalledSinceNanos = OptionalLong.empty();
        if (busyUntilNanos - notBeforeNanos > 0) notBeforeNanos = busyUntilNanos;
    }

    long owedBytes() {
        return owedBytes;
    }

    /** How it stands, for people. */
    QueueState state(boolean isUseful, long nowNanos) {
        boolean isBusy = hasSaidBusy && nowNanos - busyUntilNanos < 0 || isLed() && asks.isEmpty();
        long silentSinceNanos = stalledSinceNanos.orElse(asks.isEmpty() ? nowNanos : quietSinceNanos);
        double silentSeconds = (nowNanos - silentSinceNanos) / 1e9;
        // over a very slow line seconds pass between two blocks
        boolean isBetweenBlocks =
                measured && !probing && silentSeconds * lastBytesPerSecond < 2 * ChunkLayout.BLOCK_BYTES;
        return new QueueState(
                name,
                owedBytes,
                isUseful,
                roomBlocks(nowNanos) > 0,
                isBusy,
                isBetweenBlocks ? 0 : silentSeconds,
                latencyOr(0));
    }

    /** The rate that what it owes is expected to come at. */
    double expectedBytesPerSecond(long nowNanos) {
        double quietSeconds = asks.isEmpty() ? 0 : (nowNanos - quietSinceNanos) / 1e9;
        if (!measured) return DEFAULT_BYTES_PER_SECOND / (1 + SILENCE_WEIGHT * Math.max(0, quietSeconds - 0.1));
        if (!asks.isEmpty()) rate.passTo(nowNanos);
        return Math.max(MIN_BYTES_PER_SECOND, rate.perSecond());
    }

    double expectedLatencySeconds() {
        return latencyOr(DEFAULT_LATENCY_SECONDS);
    }

    private double latencyOr(double unmeasured) {
        return measured ? latencySeconds : unmeasured;
    }

    private double stallSeconds() {
        if (probing) return PROBE_STALL_SECONDS;
        if (!measured) return UNMEASURED_STALL_SECONDS;
        double runSeconds = QueueDepth.MIN_RUN_BLOCKS
                * ChunkLayout.BLOCK_BYTES
                / Math.max(MIN_BYTES_PER_SECOND, lastBytesPerSecond);
        return Math.min(MAX_STALL_SECONDS, MIN_STALL_SECONDS + 4 * latencySeconds + 2 * runSeconds);
    }
}
