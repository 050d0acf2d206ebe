package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.Fetcher;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Asks for the machines in this one's site. Needs a tracker that has named a {@linkplain TrackerClient#site site}. Thread-safe. */
@NullMarked
public final class NeighborClient {
    private static final int MAX_PEERS = 300;

    private final TrackerClient tracker;

    private record Request(@Nullable String selection, long startedAtMillis, List<PeerName> peers) {}

    /**
     * The tracker's answer.
     *
     * @param importers earliest first; may include this machine
     * @param fetchers the other importers, and a sample of the site's other downloaders
     * @param peers those of the request's peers that are in the site
     */
    public record Neighbors(
            @Nullable String site,
            List<PeerName> importers,
            List<Fetcher> holders,
            List<Fetcher> fetchers,
            List<PeerName> peers) {
        public Neighbors {
            importers = List.copyOf(Objects.requireNonNullElse(importers, List.of()));
            holders = new FetchersBody(holders).toFetchers();
            fetchers = new FetchersBody(fetchers).toFetchers();
            peers = List.copyOf(Objects.requireNonNullElse(peers, List.of()));
        }
    }

    public NeighborClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** Lists this machine among its site's downloaders of the content. */
    public Neighbors join(ContentId content, @Nullable String selection, Instant startedAt, List<PeerName> peers)
            throws TrackerException {
        Request request = new Request(
                selection,
                startedAt.toEpochMilli(),
                peers.stream().distinct().limit(MAX_PEERS).toList());
        return tracker.post("/contents/" + Query.segment(content) + "/neighbors", request, Json.type(Neighbors.class));
    }
}
