package dev.fileswarm.agent.people;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.offer.FileTable;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.offer.Offer;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the table current on a thread of its own: by events, and by reading the tracker's lists where events were missed. Also
 * keeps it in a file, for the time when no agent runs.
 */
final class TableKeeper implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TableKeeper.class);

    /** Events that wait; when more do, the lists are read instead. */
    private static final int MAX_EVENTS = 4_096;

    /** Entries of either list that are kept here; a table for people ends long before. */
    private static final int MAX_ENTRIES = 100_000;

    /** The file is for when no agent runs, and is written at the end anyway: what a kill may cost is this. */
    private static final long WRITE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final long READ_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long SOON_MILLIS = 50;
    private static final long IDLE_MILLIS = 1_000;

    /** Changes that no event told of are read at most so often: some of them are not for this peer to see. */
    private static final long DOUBT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** A narrowed stream leaves most changes out, so a change without an event is rarely a lost one. */
    private static final long NARROWED_DOUBT_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(15);

    private final TrackerClient tracker;
    private final LiveTable table;
    private final TableFile file;
    private final Consumer<Notice> notices;
    private final Clock clock;
    private final BlockingQueue<FeedEvent> events = new ArrayBlockingQueue<>(MAX_EVENTS);
    private final Thread thread = Supervisor.unstarted("table", this::run);

    private volatile boolean mustRead;

    /** The lists could not be read: they are to be read once a heartbeat shows that the tracker answers. */
    private volatile boolean isReadPutOff;

    private volatile boolean isCurrent;
    private volatile boolean isTruncated;
    private volatile boolean isNarrowed;
    private volatile Instant seenAt;

    /** Changes of the table that events told of, and how often their stream ended; by the feed's thread alone. */
    private volatile long changesSeen;

    private volatile long endsSeen;

    /** The thread's. */
    private boolean isDirty;

    private long lastWriteNanos;
    private long lastReadNanos;

    /** The presence's. */
    private long lastVersion = -1;

    private long lastChangesSeen;
    private long lastEndsSeen;
    private boolean isDoubtful;
    private long lastDoubtNanos;

    TableKeeper(TrackerClient tracker, LiveTable table, TableFile file, Consumer<Notice> notices, Clock clock) {
        this.tracker = tracker;
        this.table = table;
        this.file = file;
        this.notices = notices;
        this.clock = clock;
        long longAgo = clock.nanos() - DOUBT_PAUSE_NANOS;
        this.lastWriteNanos = longAgo;
        this.lastReadNanos = longAgo;
        this.lastDoubtNanos = longAgo;
    }

    void start() {
        thread.start();
    }

    FileTable table() {
        return new FileTable(table.rows(), table.online(), seenAt, isCurrent && !mustRead && !isReadPutOff);
    }

    boolean isTruncated() {
        return isTruncated;
    }

    /** Who offered the content, as the tracker last told: this agent, or one before it, which has left that in the file. */
    List<PeerInfo> owners(ContentId content) {
        if (table.isKnown()) return table.owners(content);
        try {
            return file.read().map(seen -> seen.owners(content)).orElse(List.of());
        } catch (IOException | IllegalArgumentException e) {
            log.warn("cannot read the cached file list: {}", e.getMessage());
            return List.of();
        }
    }

    Optional<PeerInfo> online(PeerName name) {
        return table.online(name);
    }

    /** Something happened at the tracker. Does not wait. */
    void on(FeedEvent event) {
        if (changesTable(event)) changesSeen++;
        if (event instanceof FeedEvent.Ended) endsSeen++;
        if (!events.offer(event)) mustRead = true;
    }

    private static boolean changesTable(FeedEvent event) {
        return switch (event) {
            case FeedEvent.PeerOnline _, FeedEvent.PeerOffline _, FeedEvent.OffersChanged _ -> true;
            case FeedEvent.Opened _,
                    FeedEvent.Ended _,
                    FeedEvent.Resync _,
                    FeedEvent.MessageWaiting _,
                    FeedEvent.Assigned _,
                    FeedEvent.DialBack _,
                    FeedEvent.ReadersChanged _,
                    FeedEvent.RolloutChanged _,
                    FeedEvent.Changed _,
                    FeedEvent.Introduced _ -> false;
        };
    }

    /**
     * What a heartbeat tells: repairs what no event told of, or could not be read. Called by the presence's thread.
     *
     * <p>Where the stream has ended, the tracker may have been killed before it told of a change, whatever came since.
     */
    void versionIs(long version) {
        if (isReadPutOff) {
            isReadPutOff = false;
            mustRead = true;
        }
        long changes = changesSeen;
        if (lastVersion >= 0 && version != lastVersion) {
            long ends = endsSeen;
            if (changes == lastChangesSeen || ends != lastEndsSeen) isDoubtful = true;
            lastEndsSeen = ends;
        }
        lastVersion = version;
        lastChangesSeen = changes;
        long pauseNanos = isNarrowed ? NARROWED_DOUBT_PAUSE_NANOS : DOUBT_PAUSE_NANOS;
        if (!isDoubtful || clock.nanos() - lastDoubtNanos < pauseNanos) return;
        isDoubtful = false;
        lastDoubtNanos = clock.nanos();
        on(new FeedEvent.Resync("the table has changed without an event"));
    }

    @Override
    public void close() {
        thread.interrupt();
        Threads.awaitEnd(thread);
    }

    private void run() {
        try {
            while (true) {
                FeedEvent event = events.poll(mustRead ? SOON_MILLIS : IDLE_MILLIS, TimeUnit.MILLISECONDS);
                if (event != null) apply(event);
                if (mustRead && clock.nanos() - lastReadNanos >= READ_PAUSE_NANOS) read();
                if (isDirty && clock.nanos() - lastWriteNanos >= WRITE_PAUSE_NANOS) write();
            }
        } catch (InterruptedException e) {
            write(); // the interrupt is over with, and does not close the file
        } catch (RuntimeException | Error e) {
            mustRead = true; // an event may be lost
            throw e;
        }
    }

    private void apply(FeedEvent event) {
        seenAt = clock.now();
        if (changesTable(event)) isDirty = true;
        switch (event) {
            case FeedEvent.Opened opened -> {
                isCurrent = true;
                boolean isWidened = isNarrowed && !opened.isNarrowed();
                isNarrowed = opened.isNarrowed();
                if (isNarrowed) table.narrow();
                if (!opened.isResumed() || isWidened) mustRead = true;
            }
            case FeedEvent.Resync _ -> mustRead = true;
            case FeedEvent.PeerOnline came -> table.cameOnline(came.peer()).ifPresent(notices);
            case FeedEvent.PeerOffline went -> table.wentOffline(went.name()).ifPresent(notices);
            case FeedEvent.OffersChanged changed -> table.changed(changed).ifPresent(notices);
            case FeedEvent.Ended _ -> isCurrent = false;
            case FeedEvent.MessageWaiting _,
                    FeedEvent.Assigned _,
                    FeedEvent.DialBack _,
                    FeedEvent.ReadersChanged _,
                    FeedEvent.RolloutChanged _,
                    FeedEvent.Changed _,
                    FeedEvent.Introduced _ -> {}
        }
    }

    /** The lists are at least as new as the events that were waiting before they were read. */
    private void read() {
        lastReadNanos = clock.nanos();
        mustRead = false;
        isReadPutOff = false;
        events.removeIf(event -> event instanceof FeedEvent.Resync);
        try {
            Instant askedAt = clock.now();
            List<PeerInfo> peers = isNarrowed
                    ? List.of()
                    : Page.first(MAX_ENTRIES, after -> tracker.peers(true, null, after, Page.MAX_LIMIT));
            List<Offer> offers =
                    Page.first(MAX_ENTRIES, after -> tracker.offers(OfferFilter.ALL, after, Page.MAX_LIMIT));
            isTruncated = offers.size() >= MAX_ENTRIES;
            List<Notice> news = isNarrowed ? table.replaceOffers(offers) : table.replace(peers, offers);
            news.forEach(notices);
            seenAt = askedAt;
            isDirty = true;
        } catch (TrackerException e) {
            isReadPutOff = true;
            log.debug("cannot read the file list; retrying later: {}", e.getMessage());
        }
    }

    private void write() {
        lastWriteNanos = clock.nanos();
        isDirty = false;
        if (!table.isKnown()) return;
        if (!file.hasFolder()) return; // writing would create a deleted home again
        try {
            file.write(seenAt, tracker.url(), table.rows());
        } catch (ClosedByInterruptException e) {
            // written at the end, which has come
        } catch (IOException e) {
            isDirty = true;
            log.warn("cannot save the file list: {}", e.getMessage());
        }
    }
}
