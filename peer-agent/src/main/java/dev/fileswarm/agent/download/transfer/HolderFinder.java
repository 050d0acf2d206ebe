package dev.fileswarm.agent.download.transfer;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.peer.selection.SiteView;
import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.agent.swarm.download.engine.Neighborhood;
import dev.fileswarm.agent.swarm.download.engine.SiteQuery;
import dev.fileswarm.agent.swarm.download.engine.Source;
import dev.fileswarm.agent.swarm.download.engine.SourceFinder;
import dev.fileswarm.agent.swarm.download.engine.SourcesUnavailableException;
import dev.fileswarm.agent.tracker.NeighborClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.offer.Fetcher;
import dev.fileswarm.agent.tracker.offer.Holder;
import dev.fileswarm.agent.tracker.offer.Holders;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the tracker who holds a content. While it is away, everybody who is linked is worth asking, since they say themselves
 * what they hold, and whoever was last known to offer it.
 */
public final class HolderFinder implements SourceFinder {
    /** More sources than a download keeps links to, so that there is a choice. */
    private static final int MAX_HOLDERS = 50;

    private static final int MAX_FETCHERS = 20;

    /** Enough to begin with; the other places are for the tracker's choice, which spreads the load. */
    private static final int MAX_AT_HAND = 4;
    /** Holders are there already, and worth more. */
    private static final Duration FETCHERS_PATIENCE = Duration.ofMillis(200);

    /** So few missing chunks can be named in the question; of more, any holder is likely to have some. */
    private static final int MAX_NAMED_CHUNKS = 64;

    private final TrackerClient tracker;
    private final PeerName self;
    private final Supplier<List<RemotePeer>> linked;
    private final Function<ContentId, List<PeerInfo>> lastKnown;

    public HolderFinder(
            TrackerClient tracker,
            PeerName self,
            Supplier<List<RemotePeer>> linked,
            Function<ContentId, List<PeerInfo>> lastKnown) {
        this.tracker = tracker;
        this.self = self;
        this.linked = linked;
        this.lastKnown = lastKnown;
    }

    /** In a young swarm those who hold nothing yet are soon worth more than its few holders, whom everybody asks. */
    @Override
    public List<Source> find(ContentId content, ChunkSet missing) throws SourcesUnavailableException {
        FutureTask<List<Fetcher>> fetchers = new FutureTask<>(() -> tracker.joinFetchers(content, MAX_FETCHERS));
        // beside the other question, so that no round trip is added to the way to the first block
        Thread.ofVirtual().name("fileswarm-fetchers").start(fetchers);
        try {
            Map<PeerName, Source> found = new LinkedHashMap<>();
            Holders answer = tracker.holders(content, named(missing), MAX_HOLDERS);
            if (answer.agentless())
                throw new SourcesUnavailableException.NotServed(
                        "no agent serves this offer, which was made through the REST API;"
                                + " a machine that has the file must offer it");
            for (Holder holder : answer.holders())
                found.put(holder.name(), source(holder.name(), holder.key(), holder.addresses(), true));
            for (Fetcher fetcher : told(fetchers))
                found.putIfAbsent(fetcher.name(), source(fetcher.name(), fetcher.key(), fetcher.addresses(), false));
            found.remove(self);
            return List.copyOf(found.values());
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.CONTENT_NOT_FOUND)) return List.of();
            if (e.isPassing()) return withoutTracker(content, e);
            throw new SourcesUnavailableException("the tracker refused to list the holders: " + e.getMessage());
        } catch (TrackerException e) {
            return withoutTracker(content, e);
        }
    }

    @Override
    public boolean hasSite() {
        return tracker.site().isPresent();
    }

    @Override
    public Optional<Neighborhood> findNeighbors(
            ContentId content, SiteQuery query, Instant startedAt, List<Source> found) {
        if (!hasSite()) return Optional.empty();
        List<PeerName> peers = Stream.concat(
                        query.linked().stream(), found.stream().map(Source::name))
                .toList();
        try {
            NeighborClient.Neighbors answer =
                    new NeighborClient(tracker).join(content, query.selection(), startedAt, peers);
            return Optional.ofNullable(answer.site()).map(site -> neighborhood(site, answer));
        } catch (TrackerException e) {
            return Optional.empty(); // the download keeps what it knows, and asks again
        }
    }

    private Neighborhood neighborhood(String site, NeighborClient.Neighbors answer) {
        Map<PeerName, Source> sources = new LinkedHashMap<>();
        for (Fetcher holder : answer.holders())
            sources.put(holder.name(), source(holder.name(), holder.key(), holder.addresses(), true));
        Set<PeerName> holders = Set.copyOf(sources.keySet());
        for (Fetcher fetcher : answer.fetchers())
            sources.putIfAbsent(fetcher.name(), source(fetcher.name(), fetcher.key(), fetcher.addresses(), false));
        Set<PeerName> neighbors = new HashSet<>(answer.peers());
        neighbors.addAll(sources.keySet());
        return new Neighborhood(
                new SiteView(site, self, answer.importers(), holders, neighbors), List.copyOf(sources.values()));
    }

    @Override
    public List<RemotePeer> atHand(ContentId content) {
        List<RemotePeer> peers = linked.get();
        if (peers.isEmpty()) return peers;

        Set<PeerName> owners =
                lastKnown.apply(content).stream().map(PeerInfo::name).collect(Collectors.toSet());
        return peers.stream()
                .filter(peer -> owners.contains(peer.name()))
                .limit(MAX_AT_HAND)
                .toList();
    }

    /** Empty if the tracker does not name them in time. */
    private static List<Fetcher> told(FutureTask<List<Fetcher>> fetchers) {
        try {
            return fetchers.get(FETCHERS_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private List<Source> withoutTracker(ContentId content, TrackerException why) throws SourcesUnavailableException {
        Map<PeerName, Source> candidates = new LinkedHashMap<>();
        for (PeerInfo owner : lastKnown.apply(content)) {
            if (!owner.name().equals(self))
                candidates.put(owner.name(), source(owner.name(), owner.key(), owner.addresses(), true));
        }
        for (RemotePeer peer : linked.get())
            candidates.putIfAbsent(peer.name(), new Source(peer.name(), peer.key(), List.of()));
        if (candidates.isEmpty()) throw new SourcesUnavailableException(why.getMessage());
        return List.copyOf(candidates.values());
    }

    private static List<ChunkIndex> named(ChunkSet missing) {
        if (missing.size() > MAX_NAMED_CHUNKS || missing.isComplete()) return List.of();
        return missing.indexes().mapToObj(ChunkIndex::new).toList();
    }

    private static Source source(PeerName name, PeerKey key, List<PeerEndpoint> endpoints, boolean isHolder) {
        List<PeerAddress> addresses = endpoints.stream()
                .map(PeerEndpoint::dialable)
                .flatMap(Optional::stream)
                .toList();
        return new Source(name, key, addresses, isHolder);
    }
}
