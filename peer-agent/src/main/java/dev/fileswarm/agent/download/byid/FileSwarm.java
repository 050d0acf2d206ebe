package dev.fileswarm.agent.download.byid;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.swarm.download.engine.DialFailedException;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.download.engine.Source;
import dev.fileswarm.agent.swarm.download.engine.SourcesUnavailableException;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links to the machines that may hold files of one artifact. It asks the tracker and dials in the background, and only when a fetch
 * asks it to {@link #search}. Thread-safe.
 */
final class FileSwarm implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FileSwarm.class);

    private static final int MAX_LINKS = 20;
    private static final Duration SEARCH_PAUSE = Duration.ofSeconds(1);

    /** A machine that has sent wrong bytes this often is asked no more. */
    private static final int MAX_OFFENCES = 3;

    private final Transfers transfers;
    private final FileOrigin origin;
    private final FetchOptions options;
    private final Library.Registration meetings;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private final Map<PeerName, FileLink> links = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Set<PeerName> dialling = new HashSet<>();

    @GuardedBy("this")
    private final Map<PeerName, Integer> offences = new HashMap<>();

    @GuardedBy("this")
    private DownloadSummary ofEndedLinks = DownloadSummary.NOTHING;

    @GuardedBy("this")
    private long nextSearchNanos = System.nanoTime();

    @GuardedBy("this")
    private boolean isAskingTracker;

    @GuardedBy("this")
    private boolean isClosed;

    private volatile @Nullable String obstacle;

    FileSwarm(Transfers transfers, FileOrigin origin, FetchOptions options) {
        this.transfers = transfers;
        this.origin = origin;
        this.options = options;
        this.meetings = transfers.meet(origin.id(), this::add);
    }

    FileOrigin origin() {
        return origin;
    }

    FetchOptions options() {
        return options;
    }

    Transfers transfers() {
        return transfers;
    }

    /** Runs an action, which must not block, whenever a link or a search ends or begins. */
    Library.Registration watch(Runnable onChange) {
        watchers.add(onChange);
        return () -> watchers.remove(onChange);
    }

    synchronized List<FileLink> links() {
        return links.values().stream().filter(link -> !link.hasEnded()).toList();
    }

    /** Whether further links may be about to open. */
    synchronized boolean isSearching() {
        return isAskingTracker || !dialling.isEmpty();
    }

    /** Why the last search has found no link to some holder; null if it has. */
    @Nullable
    String obstacle() {
        return obstacle;
    }

    /** Looks for further holders, unless that has just been done. */
    synchronized void search() {
        if (isClosed || isAskingTracker || System.nanoTime() - nextSearchNanos < 0) return;
        isAskingTracker = true;
        threads.execute(this::findAndDial);
    }

    /** Searches, and waits until there is a link or the search has ended. */
    void awaitSearch() throws InterruptedException {
        Semaphore changes = new Semaphore(0);
        try (Library.Registration _ = watch(changes::release)) {
            search();
            while (isSearching() && links().isEmpty()) changes.acquire();
        }
    }

    /** Searches, and waits until every holder is linked or has failed. */
    void awaitAllLinks(Duration patience) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        Semaphore changes = new Semaphore(0);
        try (Library.Registration _ = watch(changes::release)) {
            search();
            while (isSearching()) {
                if (!changes.tryAcquire(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) return;
            }
        }
    }

    private void findAndDial() {
        try {
            obstacle = null;
            transfers.holders(origin.detour()).forEach(this::beginDialling);
        } catch (SourcesUnavailableException e) {
            obstacle = e.getMessage();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                isAskingTracker = false;
                nextSearchNanos = System.nanoTime() + SEARCH_PAUSE.toNanos();
            }
            tellWatchers();
        }
    }

    private synchronized void beginDialling(Source source) {
        if (isWanted(source.name()) && links().size() + dialling.size() < MAX_LINKS && dialling.add(source.name()))
            threads.execute(() -> dial(source));
    }

    private void dial(Source source) {
        try {
            add(transfers.dial(source));
        } catch (DialFailedException e) {
            log.debug("cannot reach {}: {}", source.name(), e.getMessage());
            obstacle = "cannot reach " + source.name() + ": " + e.getMessage();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                dialling.remove(source.name());
            }
            tellWatchers();
        }
    }

    @GuardedBy("this")
    private boolean isWanted(PeerName name) {
        FileLink known = links.get(name);
        return !isClosed
                && (known == null || known.hasEnded())
                && offences.getOrDefault(name, 0) < MAX_OFFENCES
                && (options.from() == null || name.equals(new PeerName(options.from())));
    }

    private void add(RemotePeer peer) {
        synchronized (this) {
            if (!isWanted(peer.name()) || links().size() >= MAX_LINKS) return;
            FileLink link = new FileLink(peer, origin.scope(), this::tellWatchers);
            FileLink ended = links.put(peer.name(), link);
            if (ended != null) ofEndedLinks = ended.summary().after(ofEndedLinks);
            peer.follow(origin.id(), link, options.transport());
        }
        tellWatchers();
    }

    /** Leaves a peer that has vouched for wrong bytes. It then checks its files, and the next search asks it again. */
    void blame(FileLink link) {
        synchronized (this) {
            offences.merge(link.peer().name(), 1, Integer::sum);
        }
        log.warn("{} has sent a corrupt file of {}", link.peer().name(), origin.artifact());
        link.end(Follow.Wish.BAD_DATA);
    }

    private void tellWatchers() {
        watchers.forEach(Runnable::run);
    }

    /** What has arrived over these links. */
    synchronized DownloadSummary summary() {
        return links.values().stream().map(FileLink::summary).reduce(ofEndedLinks, DownloadSummary::after);
    }

    @Override
    public void close() {
        meetings.close();
        synchronized (this) {
            isClosed = true;
        }
        threads.shutdownNow();
        links().forEach(link -> link.end(Follow.Wish.DONE));
    }
}
