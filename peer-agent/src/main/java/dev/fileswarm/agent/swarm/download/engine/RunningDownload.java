package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.FatalErrors;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.store.Accepted;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.peer.transfer.Carried;
import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.swarm.diagnosis.Measurements;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Download}: one owner thread tells it the events of a bounded queue and does what it says.
 *
 * <p>Blocks are written and verified behind the reader thread of the link that they came on ({@link WriteBehind}), so that links
 * work in parallel and a slow disk holds back the socket. Finding sources, dialling, comparing hashes and naming the file happen on helper threads.
 * The part file stays open; whoever opened it closes it after the end.
 */
public final class RunningDownload {
    private static final Logger log = LoggerFactory.getLogger(RunningDownload.class);
    private static final int QUEUE_EVENTS = 4_096;
    private static final int BATCH_EVENTS = 512;

    /** No longer than a limit makes good: a download that waits for its turn learns of it by a tick. */
    static final long TICK_MILLIS = 100;

    /**
     * Between two turns of the owner, once blocks come. A turn for each event would wake it, a link's writer and the other side's
     * reader a thousand times a second, for one request each, while far more than this time's worth is asked for already.
     */
    private static final long REST_NANOS = 8_000_000L;

    private static final long PROGRESS_NANOS = 250_000_000L;
    private static final long MEASURE_LIMIT_SECONDS = 5;

    /** An owner sends this much sooner than other sources are found and dialled. */
    private static final long SMALL_BYTES = 256 << 10;

    private final DownloadPlan plan;
    private final PartFile part;
    private final DownloadTarget target;
    private final DownloadListener listener;
    private final Clock clock;

    private final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(QUEUE_EVENTS);
    private final Errands errands;
    private final CompletableFuture<DownloadSummary> summary = new CompletableFuture<>();
    /** Held shared while blocks are written, and alone to wait until nobody writes any more. */
    private final ReentrantReadWriteLock writing = new ReentrantReadWriteLock();

    private final AtomicLong savedBytes = new AtomicLong();
    private volatile boolean isOver;
    private volatile DownloadProgress progress;

    // the owner thread's
    private final Download download;
    private final Map<PeerName, PeerLink> links = new HashMap<>();
    private final ImportMeter imports = new ImportMeter();
    private ChunkSet lastRead; // null while readers may want more
    private long nextProgressNanos;
    private Carried carried = Carried.NOTHING; // by links that are not followed any more
    private final Gauges gauges;

    private RunningDownload(
            DownloadPlan plan,
            PartFile part,
            DownloadTarget target,
            SourceFinder finder,
            PeerDialer dialer,
            DownloadListener listener,
            Clock clock) {
        this.plan = plan;
        this.part = part;
        this.target = target;
        this.listener = listener;
        this.clock = clock;
        this.errands = new Errands(plan.content(), part, finder, dialer, new ErrandMailbox(), clock.now());
        this.nextProgressNanos = clock.nanos();
        this.download = new Download(this.plan, part.held(), part.manifest().orElse(null), clock.nanos());
        if (target instanceof DownloadTarget.InPlace) download.requireManifest();
        if (target instanceof DownloadTarget.Blocks blocks) download.wantOnly(blocks.wanted());
        if (finder.hasSite()) download.siteSearch().expectSite();
        this.progress = download.progress(clock.nanos());
        this.gauges = new Gauges(part, clock.nanos());
    }

    /** Linked peers that offer the content need not be found first. */
    private void meetOwners(SourceFinder finder) {
        List<RemotePeer> owners = finder.atHand(plan.content());
        if (!owners.isEmpty() && !finder.hasSite() && isSmall()) download.tryOwnersFirst(clock.nanos());
        for (RemotePeer owner : owners) {
            met(owner);
            post(new DownloadEvent.Offers(owner.name()));
        }
    }

    /** A user who has split a file into chunks of their own choice wants it to come from several peers. */
    private boolean isSmall() {
        if (target instanceof DownloadTarget.OnDemand || plan.content().layout().kind() != ChunkLayout.Kind.STANDARD)
            return false;
        if (target instanceof DownloadTarget.Blocks) return progress.wantedBytes() <= SMALL_BYTES;
        return plan.wanted().isEmpty() || plan.content().sizeBytes() - part.receivedBytes() <= SMALL_BYTES;
    }

    /**
     * Starts a download.
     *
     * @param part open, of the plan's content; other writers must call {@link #filled}
     */
    public static RunningDownload start(
            DownloadPlan plan,
            PartFile part,
            DownloadTarget target,
            SourceFinder finder,
            PeerDialer dialer,
            DownloadListener listener,
            Clock clock) {
        RunningDownload running = new RunningDownload(plan, part, target, finder, dialer, listener, clock);
        if (plan.onlyFrom().isEmpty()) running.meetOwners(finder);
        Thread.ofVirtual()
                .name("fileswarm-download-" + plan.content().shortForm())
                .start(running::own);
        return running;
    }

    public ContentId content() {
        return plan.content();
    }

    /** How far it is, at most a quarter of a second old. */
    public DownloadProgress progress() {
        return progress;
    }

    /** What holds it back now. Waits for the owner thread; empty where that has come to its end, or does not answer. */
    public Optional<Measurements> measure() throws InterruptedException {
        CompletableFuture<Measurements> measured = new CompletableFuture<>();
        post(() -> measured.complete(measureNow()));
        try {
            CompletableFuture.anyOf(measured, summary).get(MEASURE_LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            log.warn("The download of {} does not report its progress", plan.content());
        }
        return Optional.ofNullable(measured.getNow(null));
    }

    private Measurements measureNow() {
        long nowNanos = clock.nanos();
        gauges.sample(links.values(), nowNanos);
        return download.measure(
                name -> links.containsKey(name) ? links.get(name).gauge() : LinkGauge.NONE,
                gauges.writingShare(),
                nowNanos);
    }

    /** Gives the owner thread a turn, in which an on-demand download reads its demand. */
    public void wake() {
        if (queue.isEmpty()) post(() -> {});
    }

    /** Ends an on-demand download whose readers are done, once it has counted the blocks of the chunks that they have read. */
    public void finish(ChunkSet read) {
        post(() -> lastRead = read);
    }

    /** The caller has got the proven manifest elsewhere. */
    public void foundManifest(Manifest manifest) {
        post(() -> errands.keepManifest(manifest));
    }

    /** The caller has written blocks of these chunks to the part file. */
    public void filled(ChunkSet chunks) {
        post(() -> chunks.stream().forEach(this::readChunk));
    }

    public void pause() {
        post(new DownloadEvent.Pause());
    }

    public void resume() {
        post(new DownloadEvent.Resume());
    }

    /** A linked peer fetches the same content: it will have something to give soon, if it has nothing yet. */
    public void met(RemotePeer peer) {
        if (plan.onlyFrom().isPresent() && !plan.onlyFrom().get().equals(peer.name())) return;
        post(() -> linked(peer.name(), peer));
    }

    /** Ends it, keeping what came, unless the file is getting its name already. */
    public void cancel() {
        post(new DownloadEvent.Cancel());
    }

    /** Waits for the end. */
    public DownloadSummary await() throws InterruptedException {
        try {
            return summary.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private void own() {
        DownloadEnd end;
        try {
            BlockHasher.expect(progress.wantedBytes() - progress.receivedBytes());
            findPartialChunks();
            errands.run("ticks", this::tick);
            end = loop();
        } catch (InterruptedException e) {
            end = new DownloadEnd.Cancelled();
        } catch (RuntimeException | Error e) {
            FatalErrors.exitIfFatal(e);
            log.error("The download of {} failed", plan.content(), e);
            end = Errands.INTERNAL;
        }
        close(end);
    }

    private void findPartialChunks() {
        part.partial().indexes().mapToObj(ChunkIndex::new).forEach(chunk -> {
            BitSet blocks = new BitSet();
            blocks.set(0, plan.content().layout().blockCount(chunk));
            blocks.andNot(part.missingBlocks(chunk));
            download.foundOnDisk(chunk, blocks);
            if (part.isCorrupt(chunk)) readChunk(chunk); // a local copy was wrong
        });
    }

    /** The work is in methods of its own: those get compiled, and one that is called once stays in the interpreter for long. */
    private DownloadEnd loop() throws InterruptedException {
        List<Runnable> batch = new ArrayList<>(BATCH_EVENTS);
        while (true) {
            Optional<DownloadEnd> end = turn(batch);
            if (end.isPresent()) return end.get();
            gather(batch);
        }
    }

    /** Tells the download what has happened, which leaves the batch empty, and does what it says. */
    private Optional<DownloadEnd> turn(List<Runnable> batch) {
        batch.forEach(Runnable::run);
        batch.clear();
        if (target instanceof DownloadTarget.OnDemand readers)
            tell(new DownloadEvent.Demanded(readers.demand().get()));
        for (PeerLink link : links.values()) {
            if (link.isWriting()) tell(new DownloadEvent.Writing(link.name()));
        }
        if (lastRead != null && hasCounted(lastRead))
            tell(new DownloadEvent.Ended(new DownloadEnd.ChosenChunksFetched()));
        for (DownloadAction action : download.act(clock.nanos())) {
            if (action instanceof DownloadAction.TellEnd told) return Optional.of(told.end());
            perform(action);
        }
        publishProgress();
        return Optional.empty();
    }

    private boolean hasCounted(ChunkSet chunks) {
        return !download.missing().intersects(chunks)
                || (links.values().stream().noneMatch(PeerLink::isWriting) && queue.isEmpty());
    }

    /** Waits for events, a tick at most. */
    private void gather(List<Runnable> batch) throws InterruptedException {
        long restedNanos = clock.nanos() + REST_NANOS;
        batch.add(queue.take());
        if (progress.bytesPerSecond() > 0 && queue.size() < BATCH_EVENTS) {
            TimeUnit.NANOSECONDS.sleep(restedNanos - clock.nanos());
        }
        queue.drainTo(batch, BATCH_EVENTS - 1);
    }

    /** Cheaper than a limit to each of the owner's waits, for which a timer's thread is woken twice. */
    private void tick() {
        try {
            while (!isOver) {
                Thread.sleep(TICK_MILLIS);
                wake();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the download is over
        }
    }

    private void publishProgress() {
        long nowNanos = clock.nanos();
        if (nextProgressNanos - nowNanos > 0 && progress.state() == download.state()) return;
        nextProgressNanos = nowNanos + PROGRESS_NANOS;
        gauges.sample(links.values(), nowNanos);
        tellProgress(nowNanos);
    }

    private void tellProgress(long nowNanos) {
        download.selection().site().ifPresent(site -> listening(() -> listener.imported(imports.importedBytes(site))));
        progress = download.progress(nowNanos);
        listening(() -> listener.progress(progress));
    }

    private void close(DownloadEnd end) {
        isOver = true;
        Follow.Wish why = end instanceof DownloadEnd.Failed || end instanceof DownloadEnd.Cancelled
                ? Follow.Wish.STOPPED
                : Follow.Wish.DONE;
        links.values().forEach(link -> unfollow(link, why));
        errands.interruptAll();
        queue.clear();
        writing.writeLock().lock(); // no link writes from here on
        writing.writeLock().unlock();
        tellProgress(clock.nanos());
        DownloadSummary result = download.summary(end, clock.nanos()).over(carried, savedBytes.get());
        log.info("The download of {} ends after {}", plan.content().shortForm(), carried);
        listening(() -> listener.ended(result));
        summary.complete(result);
    }

    private void perform(DownloadAction action) {
        switch (action) {
            case DownloadAction.FindSources find ->
                errands.find(find.missing(), download.siteSearch().nextQuery());
            case DownloadAction.Dial dial -> errands.dial(dial.source());
            case DownloadAction.AskBlocks ask -> {
                PeerLink link = links.get(ask.peer());
                asked(link, ask.ask(), link.remote().request(link, ask.run()));
            }
            case DownloadAction.AskChunkHashes ask -> {
                PeerLink link = links.get(ask.peer());
                asked(link, ask.ask(), link.remote().requestChunkHashes(link, ask.first(), ask.count()));
            }
            case DownloadAction.AskBlockHashes ask -> {
                PeerLink link = links.get(ask.peer());
                RemotePeer remote = link.remote();
                int request = remote.requestBlockHashes(link, ask.chunk(), ask.first(), ask.count());
                asked(link, ask.ask(), request);
            }
            case DownloadAction.Withdraw withdraw -> {
                PeerLink link = links.get(withdraw.peer());
                if (link != null) link.withdraw(withdraw.ask());
            }
            case DownloadAction.Drop drop -> {
                PeerLink link = links.remove(drop.peer());
                if (link != null) unfollow(link, drop.why());
            }
            case DownloadAction.KeepManifest keep -> errands.keepManifest(keep.manifest());
            case DownloadAction.CompareBlocks compare -> errands.compare(compare);
            case DownloadAction.ForgetBlocks forget -> forget(forget);
            case DownloadAction.ReadChunk read -> readChunk(read.chunk());
            case DownloadAction.TellVerified told -> listening(() -> listener.verified(told.chunk()));
            case DownloadAction.TellBlamed told -> {
                log.info("{} is blamed in the download of {}: {}", told.peer(), plan.content(), told.why());
                listening(() -> listener.blamed(told.peer(), told.why()));
            }
            case DownloadAction.TellNote note -> listening(() -> listener.note(note.text()));
            case DownloadAction.Finish finish -> {
                if (target instanceof DownloadTarget.ToFile file) errands.finish(file.force());
                else errands.run("finish", () -> post(new DownloadEvent.Ended(new DownloadEnd.ChosenChunksFetched())));
            }
            case DownloadAction.TellEnd told -> throw new IllegalStateException("the loop ends with " + told);
        }
    }

    /** Remembers a request; the link takes none any more (number 0) when it is full or closed. */
    private void asked(PeerLink link, long ask, int request) {
        if (request == 0) tell(new DownloadEvent.Busy(link.name(), ask, 1_000));
        else link.asked(ask, request);
    }

    private void forget(DownloadAction.ForgetBlocks forget) {
        try {
            part.forget(forget.chunk(), forget.blocks());
        } catch (StoreException e) {
            tell(new DownloadEvent.Ended(StoreFailures.toEnd(e)));
        }
    }

    private void readChunk(ChunkIndex chunk) {
        boolean isHeld = part.held().contains(chunk);
        tell(new DownloadEvent.ChunkRead(chunk, isHeld, part.isCorrupt(chunk), part.missingBlocks(chunk)));
    }

    private void linked(PeerName name, RemotePeer remote) {
        PeerLink known = links.get(name);
        boolean isFollowed = known != null && known.remote() == remote && download.isLinked(name);
        if (known != null && !isFollowed) tell(new DownloadEvent.Gone(name, CloseReason.DUPLICATE, ""));
        tell(new DownloadEvent.Linked(name));
        if (isFollowed || !download.isLinked(name)) return;
        if (known != null) unfollow(known, Follow.Wish.DONE); // it gave way to this one, or was about to be dropped
        LinkInbox inbox = new LinkInbox(imports.counterOf(name));
        PeerLink link = new PeerLink(name, remote, plan, part.scope(), inbox, clock);
        links.put(name, link);
        remote.follow(plan.content(), link, plan.transport());
    }

    private void unfollow(PeerLink link, Follow.Wish why) {
        carried = carried.plus(link.carried());
        link.remote().unfollow(link, why);
    }

    private void tell(DownloadEvent event) {
        download.on(event, clock.nanos());
        if (event instanceof DownloadEvent.ManifestKept) listening(listener::manifestKnown);
    }

    private void post(DownloadEvent event) {
        post(() -> tell(event));
    }

    /** Queues work for the owner thread; waits while the queue is full, interrupted or not, unless the download is over. */
    private void post(Runnable work) {
        boolean isInterrupted = false;
        boolean isQueued = false;
        while (!isQueued && !isOver) {
            try {
                isQueued = queue.offer(work, TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) Thread.currentThread().interrupt();
    }

    private static void listening(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            log.error("A listener of a download failed", e);
        }
    }

    private final class ErrandMailbox implements Errands.Mailbox {
        @Override
        public void post(DownloadEvent event) {
            RunningDownload.this.post(event);
        }

        @Override
        public void postLinked(PeerName name, RemotePeer remote) {
            RunningDownload.this.post(() -> linked(name, remote));
        }
    }

    /** What links call on their reader threads and behind them. */
    private final class LinkInbox implements PeerLink.Inbox {
        private final LongAdder wireBytes;

        LinkInbox(LongAdder wireBytes) {
            this.wireBytes = wireBytes;
        }

        @Override
        public Accepted write(BlockRun run, ByteBuffer data, BitSet written, Runnable awaitTurn) {
            wireBytes.add(data.remaining());

            // Queuing behind close() would deadlock with a later piece that holds the lock and awaits this one.
            if (isOver || !writing.readLock().tryLock()) return null;
            try {
                return isOver ? null : part.accept(run, data, written, awaitTurn);
            } catch (StoreException e) {
                RunningDownload.this.post(new DownloadEvent.Ended(StoreFailures.toEnd(e)));
                return null;
            } catch (RuntimeException | Error e) {
                FatalErrors.exitIfFatal(e);
                log.error("Blocks {} of {} could not be stored", run, plan.content(), e);
                RunningDownload.this.post(new DownloadEvent.Ended(Errands.INTERNAL));
                return null;
            } finally {
                writing.readLock().unlock();
            }
        }

        @Override
        public void saved(int bytes) {
            savedBytes.addAndGet(bytes);
            wireBytes.add(-bytes);
            plan.limit().unbook(bytes); // the limit counts bytes on the wire
        }

        @Override
        public void post(PeerLink link, LongFunction<DownloadEvent.OfPeer> event, int request, boolean isLast) {
            RunningDownload.this.post(() -> {
                boolean isLinked = links.get(link.name()) == link;
                DownloadEvent.OfPeer told = event.apply(isLinked ? link.ask(request, isLast) : 0);
                // what was written counts, whoever gave it and whether or not it is still linked
                if (!isLinked && !(told instanceof DownloadEvent.BlocksCame)) return;
                if (told instanceof DownloadEvent.Gone) {
                    links.remove(link.name());
                    carried = carried.plus(link.carried());
                }
                tell(told);
            });
        }
    }
}
