package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.selection.Selection;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps a download's picker and sources informed about its site. Pure and not thread-safe. */
@NullMarked
final class SiteSearch {
    /** How long a tracker that does not answer may delay the first request. */
    private static final long ANSWER_NANOS = 2_000_000_000L;

    private final Selection selection;
    private final Sources sources;
    private @Nullable String selectionId;
    private final long startNanos;
    private boolean expectsSite;
    private boolean hasUnplacedPeer;

    SiteSearch(DownloadPlan plan, Selection selection, Sources sources, long nowNanos) {
        this.selection = selection;
        this.sources = sources;
        this.selectionId = selectionId(plan);
        this.startNanos = nowNanos;
    }

    /** A download that follows a reader takes no share: its reader cannot wait for neighbors, and they cannot wait for its reader. */
    private static @Nullable String selectionId(DownloadPlan plan) {
        if (plan.wanted().isEmpty()) return null;
        CRC32 checksum = new CRC32();
        checksum.update(plan.wanted().toMap());
        return Long.toHexString(checksum.getValue());
    }

    /** For a download of single blocks, which it cannot pass on. */
    void takeNoShare() {
        selectionId = null;
    }

    /** Holds requests back until the tracker has said which peers are neighbors. */
    void expectSite() {
        expectsSite = true;
    }

    boolean isPending(long nowNanos) {
        return expectsSite && nowNanos - startNanos < ANSWER_NANOS;
    }

    /** Returns what to ask along with the next search for sources; empty if the user has chosen the source. */
    Optional<SiteQuery> nextQuery() {
        hasUnplacedPeer = false;
        return sources.isOnlyOne() ? Optional.empty() : Optional.of(new SiteQuery(selectionId, sources.linkedNames()));
    }

    void found(DownloadEvent.SourcesFound found, long nowNanos) {
        expectsSite = false;
        List<Source> all = new ArrayList<>(found.sources());
        found.neighborhood().ifPresent(neighborhood -> {
            selection.locate(neighborhood.view(), nowNanos);
            selection.site().ifPresent(sources::prefer);
            all.addAll(0, neighborhood.sources());
        });
        sources.found(all, nowNanos);
    }

    /** A peer that the tracker has never named may be a neighbor, or even a new importer. */
    void linked(PeerName peer) {
        if (!sources.isKnown(peer)) hasUnplacedPeer = true;
    }

    void next(long nowNanos) {
        selection.reviewSite(nowNanos);
        if (hasUnplacedPeer && selection.site().isPresent()) sources.findSoon(nowNanos);
    }
}
