package dev.fileswarm.agent.simulate;

import dev.fileswarm.agent.peer.session.HelloCheck;
import dev.fileswarm.agent.peer.transfer.Compression;
import dev.fileswarm.agent.peer.transfer.PoolSettings;
import dev.fileswarm.agent.peer.transfer.SimulatedEnd;
import dev.fileswarm.agent.peer.transfer.SimulatedLeading;
import dev.fileswarm.agent.peer.transfer.SimulatedUploads;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Hello;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.swarm.download.engine.DialFailedException;
import dev.fileswarm.agent.swarm.download.engine.DownloadPlan;
import dev.fileswarm.agent.swarm.download.engine.MadeUpContent;
import dev.fileswarm.agent.swarm.download.engine.SiteQuery;
import dev.fileswarm.agent.swarm.download.engine.SteppedDownload;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** One agent: its links, what it serves, and its download. */
final class SimulatedPeer implements SimulatedEnd.Host, SteppedDownload.World {
    /** How a peer that means harm behaves; what it takes from others is what anybody would. */
    enum Conduct {
        HONEST,
        /** Sends bytes that are not the file's. */
        LIES,
        /** Takes every request and never answers one. */
        STALLS
    }

    private static final PoolSettings POOL = PoolSettings.standard("fileswarm 0.1.0", Compression.AUTO);
    private static final long GATHER_NANOS = 3 * Agenda.SECOND;
    private static final String CREDENTIAL = "c".repeat(220);
    private static final ByteBuffer GOOD = ByteBuffer.allocate(Blocks.MAX_DATA_BYTES);
    private static final ByteBuffer BAD =
            ByteBuffer.allocate(Blocks.MAX_DATA_BYTES).put(0, (byte) 1);

    final PeerName name;
    final Uplink up;
    final Downlink down;
    final long delayNanos;
    final Conduct conduct;

    /** Null in a scenario without sites. */
    Site site;

    /** Whether it never asks for its neighbors. */
    boolean ignoresSite = true;

    /** Whether the simulation ends without it. */
    boolean isFaulty;

    boolean fetchesPatch;

    final Map<PeerName, SimulatedEnd> links = new LinkedHashMap<>();
    /** In the order of linking: an order by identity hashes would not be the same again for the same seed. */
    final Map<SimulatedEnd, Channel> channels = new LinkedHashMap<>();

    private final SimulatedLeading leading;
    private final Network network;
    private final MadeUpContent content;
    private SteppedDownload download;
    private ChunkSet held;
    private boolean isOnline;
    private SimulatedUploads uploads;
    private int life;
    private long nextAnnounceNanos;
    private boolean isAnnouncing;
    private final List<ChunkIndex> news = new ArrayList<>();
    private long nextNewsNanos;
    private boolean isTelling;
    private long finishedNanos = -1;
    private long lateBytes;
    private long duplicateBytes;
    private int verifiedChunks;
    private long sentBlockBytes;

    SimulatedPeer(
            PeerName name,
            Network network,
            MadeUpContent content,
            Uplink up,
            Downlink down,
            long delayNanos,
            Conduct conduct,
            ChunkSet held) {
        this.name = name;
        this.network = network;
        this.leading = new SimulatedLeading(name, network::nowNanos);
        this.content = content;
        this.up = up;
        this.down = down;
        this.delayNanos = delayNanos;
        this.conduct = conduct;
        this.held = held;
    }

    boolean isOnline() {
        return isOnline;
    }

    /** Its own, not a copy. */
    ChunkSet held() {
        return held;
    }

    boolean isFinished() {
        return held.isComplete();
    }

    long finishedNanos() {
        return finishedNanos;
    }

    long sentBlockBytes() {
        return sentBlockBytes;
    }

    long lateBytes() {
        return lateBytes;
    }

    long duplicateBytes() {
        return duplicateBytes + (download == null ? 0 : download.duplicateBytes());
    }

    String state() {
        return name + (isOnline ? " " : " (offline) ") + (download == null ? "no download" : download.state())
                + ", links " + links.size();
    }

    void comeOnline(long pauseNanos, long seed) {
        isOnline = true;
        uploads = new SimulatedUploads(this::linkCount, network::nowNanos);
        if (!held.isEmpty()) announce();
        if (held.isComplete()) return;
        download = new SteppedDownload(this, plan(seed), held, null, pauseNanos);
    }

    private DownloadPlan plan(long seed) {
        DownloadPlan whole = DownloadPlan.whole(content.id(), seed);
        return fetchesPatch ? whole.forPatch().patience(Duration.ofSeconds(5)) : whole;
    }

    void goOffline() {
        isOnline = false;
        life++;
        if (download != null) {
            duplicateBytes = duplicateBytes();
            download.abandon();
            download = null;
        }
        network.tracker().gone(name);
        isTelling = false;
        isAnnouncing = false;
        news.clear();
        new ArrayList<>(channels.keySet()).forEach(network::cut);
    }

    /** Stops downloading, and keeps its links. */
    void pause() {
        if (download != null) download.abandon();
    }

    void tickLinks() {
        List.copyOf(channels.keySet()).forEach(SimulatedEnd::tick);
        leading.tick();
    }

    /** As {@code HolderFinder} does. */
    private void find(SimulatedTracker tracker, ChunkSet missing, Optional<SiteQuery> query) {
        if (download == null) return;
        List<PeerName> holders = tracker.find(name, missing);
        List<PeerName> fetchers = new ArrayList<>(tracker.joinFetchers(name));
        fetchers.removeAll(holders);
        List<PeerName> found =
                Stream.concat(holders.stream(), fetchers.stream()).toList();
        download.found(
                holders,
                fetchers,
                query.filter(_ -> !ignoresSite).map(asked -> tracker.neighbors(name, asked, found, nowNanos())));
    }

    /** The link that was dialled, or was there, is open. */
    void linked(SimulatedEnd end) {
        if (download != null) download.linked(end.name(), end);
    }

    void unreachable(PeerName peer, DialFailedException.Kind kind, String why) {
        if (download != null) download.unreachable(peer, kind, why);
    }

    @Override
    public Hello hello() {
        return new Hello(
                Hello.LOWEST_VERSION,
                Hello.HIGHEST_VERSION,
                "simulated-tracker",
                name,
                CREDENTIAL,
                new byte[Hello.RANDOM_BYTES],
                POOL.software());
    }

    @Override
    public long nowNanos() {
        return network.nowNanos();
    }

    @Override
    public ChunkSet held(ContentId id) {
        return held.copy();
    }

    @Override
    public boolean holds(ChunkIndex chunk) {
        return held.contains(chunk);
    }

    @Override
    public ByteBuffer read(ContentId id, BlockRun run) {
        if (!held.contains(run.chunk())) throw new AssertionError(name + " serves what it does not hold: " + run);
        int length = (int) id.layout().lengthOf(run);
        sentBlockBytes += length;
        return (conduct == Conduct.LIES ? BAD : GOOD).slice(0, length);
    }

    @Override
    public byte[] chunkHashes(int first, int count) {
        return held.isEmpty() ? null : content.chunkHashes(first, count);
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) {
        return content.leaves(chunk.value(), first, count);
    }

    @Override
    public int linkCount() {
        return links.size();
    }

    @Override
    public SimulatedUploads uploads() {
        return uploads;
    }

    /** As the peer's own table of links has it. */
    private boolean isFull(boolean isDialled) {
        if (!isDialled) return links.size() >= (held.isComplete() ? POOL.maxLinks() : POOL.maxLinksFetching());
        return links.values().stream().filter(SimulatedEnd::isDialled).count() >= POOL.maxLinks();
    }

    @Override
    public Optional<HelloCheck.Rejection> refuses(PeerName peer) {
        if (links.containsKey(peer) || !isFull(false)) return Optional.empty();
        return Optional.of(new HelloCheck.Rejection(CloseReason.TOO_MANY_LINKS, "full"));
    }

    @Override
    public Optional<CloseReason> opened(SimulatedEnd end) {
        if (links.containsKey(end.name())) return Optional.of(CloseReason.DUPLICATE);
        if (isFull(end.isDialled())) return Optional.of(CloseReason.TOO_MANY_LINKS);
        links.put(end.name(), end);
        network.opened(this, end);
        return Optional.empty();
    }

    @Override
    public void ended(SimulatedEnd end, CloseReason reason, String why) {
        if (end.name() != null) links.remove(end.name(), end);
        leading.ended(end);
        network.ended(this, end, reason, why);
    }

    @Override
    public boolean answers() {
        return conduct != Conduct.STALLS;
    }

    @Override
    public void followed(SimulatedEnd end, ContentId id) {
        if (held.isComplete()) leading.followed(end, id, plan(0).order());
        linked(end);
    }

    @Override
    public void unfollowed(SimulatedEnd end, ContentId id) {
        leading.unfollowed(end, id);
    }

    @Override
    public void asked(SimulatedEnd end, Request request) {
        leading.asked(end, request);
    }

    @Override
    public void late(int bytes) {
        lateBytes += bytes;
    }

    @Override
    public void after(long nanos, Runnable action) {
        int now = life;
        network.after(nanos, () -> {
            if (life == now) action.run();
        });
    }

    @Override
    public void find(ChunkSet missing, Optional<SiteQuery> query) {
        after(network.trackerNanos(), () -> find(network.tracker(), missing, query));
    }

    @Override
    public void dial(PeerName peer) {
        network.dial(this, peer);
    }

    @Override
    public void verified(ChunkIndex chunk) {
        verifiedChunks++;
        if (verifiedChunks > held.chunkCount()) throw new AssertionError(name + " verified more than there is");
        if (SimulatedEnd.isCommon(links.values(), content.id(), chunk)) tell((end, id) -> end.tellCommon(id, chunk));
        else gatherNews(chunk);
        announce();
    }

    private void gatherNews(ChunkIndex chunk) {
        news.add(chunk);
        if (!isTelling) after(Math.max(0, nextNewsNanos - nowNanos()), this::tellNews);
        isTelling = true;
    }

    /** All links have the same pause between news, so what is new is gathered once for all of them. */
    private void tellNews() {
        isTelling = false;
        if (news.isEmpty()) return; // all that is held was told meanwhile
        nextNewsNanos = nowNanos() + SimulatedEnd.newsPauseNanos(links.size());
        List<ChunkIndex> told = List.copyOf(news);
        news.clear();
        tell((end, id) -> end.tellHeldMore(id, told));
    }

    @Override
    public void blamed(PeerName peer) {
        network.blamed(this, peer);
    }

    @Override
    public void finished() {
        duplicateBytes = duplicateBytes();
        download = null;
        finishedNanos = network.nowNanos();
        news.clear();
        tell(SimulatedEnd::tellHeld);
        announce();
        network.finished(this);
    }

    private void tell(BiConsumer<SimulatedEnd, ContentId> what) {
        links.values().forEach(end -> what.accept(end, content.id()));
    }

    private void announce() {
        if (isAnnouncing) return;
        isAnnouncing = true;
        after(Math.max(0, nextAnnounceNanos - nowNanos()), () -> {
            isAnnouncing = false;
            nextAnnounceNanos = nowNanos() + GATHER_NANOS;
            ChunkSet told = held.copy();
            after(network.trackerNanos() / 2, () -> network.tracker().announce(name, told));
        });
    }
}
