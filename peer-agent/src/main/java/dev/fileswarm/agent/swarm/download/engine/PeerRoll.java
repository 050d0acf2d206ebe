package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.selection.Selection;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Who is linked in a download, why others are not any more, and whom it blames. */
final class PeerRoll {
    private static final int MAX_MAPS = 1_000;

    private final Selection selection;
    private final Sources sources;
    private final Tally tally;
    private final ManifestFetch manifestFetch;
    private final BadChunks badChunks;
    private final List<DownloadAction> actions;
    private final Set<PeerName> linked = new LinkedHashSet<>();
    /** How often each peer told all that it holds, which costs much to take in. */
    private final Map<PeerName, Integer> mapsTold = new HashMap<>();

    private final Set<PeerName> blamed = new HashSet<>();
    /** Linked peers that could not read something that they hold. */
    private final Set<PeerName> failedToRead = new HashSet<>();

    /** @param actions where to put what is to be done */
    PeerRoll(
            Selection selection,
            Sources sources,
            Tally tally,
            ManifestFetch manifestFetch,
            BadChunks badChunks,
            List<DownloadAction> actions) {
        this.selection = selection;
        this.sources = sources;
        this.tally = tally;
        this.manifestFetch = manifestFetch;
        this.badChunks = badChunks;
        this.actions = actions;
    }

    boolean isLinked(PeerName peer) {
        return linked.contains(peer);
    }

    boolean isEmpty() {
        return linked.isEmpty();
    }

    /** It is not taken where it was blamed or dismissed while it was being dialled: see {@link #isLinked}. */
    void linked(PeerName peer, long nowNanos) {
        if (blamed.contains(peer) || sources.isDismissed(peer)) return;
        // Whoever did not offer the content may fetch it a moment later: it is not dropped for what it said before.
        actions.removeIf(action ->
                action instanceof DownloadAction.Drop drop && drop.peer().equals(peer));
        linked.add(peer);
        sources.linked(peer);
        tally.linked(peer, nowNanos);
        selection.join(peer, nowNanos);
        // who holds anything has the hashes: they are asked for together with what it holds, not a round trip later
        if (sources.isListed(peer)) manifestFetch.join(peer, nowNanos);
    }

    /** The peer tells all that it holds. */
    void holds(PeerName peer, ChunkSet chunks, long nowNanos) {
        if (!isLinked(peer)) return;
        if (mapsTold.merge(peer, 1, Integer::sum) > MAX_MAPS) {
            drop(peer, "announces its chunks too often", true, nowNanos);
            return;
        }
        selection.holds(peer, chunks);
        if (!chunks.isEmpty()) manifestFetch.join(peer, nowNanos);
    }

    void holdsMore(PeerName peer, List<ChunkIndex> chunks, long nowNanos) {
        selection.holdsMore(peer, chunks);
        hasHashes(peer, nowNanos);
    }

    void hasHashes(PeerName peer, long nowNanos) {
        if (!manifestFetch.isDone() && isLinked(peer)) manifestFetch.join(peer, nowNanos);
    }

    /** Drops a peer that holds nothing of what is missing when its place is wanted for another. */
    void makeRoom(long nowNanos) {
        if (!sources.wantsRoom(nowNanos)) return;
        linked.stream()
                .filter(peer -> !selection.isUseful(peer) && !sources.isNeighbor(peer))
                .findFirst()
                .ifPresent(peer -> {
                    String why = "has none of the missing chunks";
                    actions.add(new DownloadAction.Drop(peer, Follow.Wish.DONE));
                    leave(peer);
                    tally.left(peer, nowNanos);
                    sources.rest(peer, why, nowNanos);
                });
    }

    /**
     * What a peer could not read is not asked of it again on the same link. So once it has nothing else to give, the link is given
     * up for a while: most disks recover.
     */
    void dropUnreadable(long nowNanos) {
        List<PeerName> useless =
                failedToRead.stream().filter(peer -> !selection.isUseful(peer)).toList();
        useless.forEach(peer -> drop(peer, "cannot read the remaining chunks at the moment", false, nowNanos));
    }

    void dialFailed(DownloadEvent.DialFailed event, long nowNanos) {
        tally.left(event.peer(), nowNanos);
        selection.site().filter(_ -> !isLinked(event.peer())).ifPresent(site -> {
            if (event.kind() == DialFailedException.Kind.FULL) site.answered(event.peer());
            else site.lost(event.peer());
        });
        switch (event.kind()) {
            case UNREACHABLE -> sources.lost(event.peer(), event.why(), nowNanos);
            case FULL -> sources.full(event.peer(), event.why(), nowNanos);
            case CREDENTIAL, REFUSED -> {
                boolean isNews = !sources.lastWhy(event.peer()).equals(event.why());
                boolean isForEver = event.kind() == DialFailedException.Kind.REFUSED && sources.isOnlyOne();
                lose(event.peer(), event.why(), isForEver, nowNanos);
                if (isNews) actions.add(new DownloadAction.TellNote(event.peer() + ": " + event.why()));
            }
        }
    }

    void gone(DownloadEvent.Gone event, long nowNanos) {
        if (!isLinked(event.peer())) return;
        String why = event.why().isEmpty() ? "the connection was lost" : event.why();
        leave(event.peer());
        tally.left(event.peer(), nowNanos);
        switch (event.reason()) {
            case VERSION, KEY_CHANGED, BLOCKED -> lose(event.peer(), why, sources.isOnlyOne(), nowNanos);
            case DUPLICATE -> sources.replaced(event.peer());
            // several came at once for its last place
            case TOO_MANY_LINKS -> sources.full(event.peer(), why, nowNanos);
            case CREDENTIAL, DONE, SHUTTING_DOWN, PROTOCOL_ERROR, TIMED_OUT, FLOODING, LOST -> {
                sources.lost(event.peer(), why, nowNanos);
                sources.findSoon(nowNanos);
            }
        }
        if (event.reason() == CloseReason.DUPLICATE) return;
        actions.add(new DownloadAction.TellNote(event.peer() + " disconnected: " + why));
    }

    /**
     * A refusal can end while the download waits: a block is lifted, an agent is upgraded, or the tracker lists the new key. So callers
     * dismiss a refusing peer only if the download may use no other, which then fails at once.
     */
    private void lose(PeerName peer, String why, boolean isForEver, long nowNanos) {
        if (isForEver) sources.dismiss(peer, why);
        else sources.lost(peer, why, nowNanos);
    }

    /** The peer will not give something; for some reasons it is not asked for anything more. */
    void refused(PeerName peer, RefuseReason reason, String why, long nowNanos) {
        switch (reason) {
            case NOT_HELD -> {}
            case READ_FAILED -> {
                if (isLinked(peer)) failedToRead.add(peer);
            }
            case UNKNOWN_CONTENT -> drop(peer, "does not offer it", sources.isOnlyOne(), nowNanos);
            case BLOCKED -> drop(peer, "has blocked this peer", sources.isOnlyOne(), nowNanos);
            case BAD_REQUEST -> drop(peer, "rejected a request as invalid: " + why, true, nowNanos);
            // it may have been moved, or be away with its disk, and is soon offered again
            case FILE_CHANGED -> drop(peer, "no longer offers it: " + why, sources.isOnlyOne(), nowNanos);
        }
    }

    /** The peer gave something bad: it is not asked any more, linked or not. What was under way from it may be bad too. */
    void blame(PeerName peer, String why, long nowNanos) {
        if (!blamed.add(peer)) return;
        if (isLinked(peer)) actions.add(new DownloadAction.Drop(peer, Follow.Wish.BAD_DATA));
        leave(peer);
        sources.dismiss(peer, why);
        tally.left(peer, nowNanos);
        actions.add(new DownloadAction.TellBlamed(peer, why));
    }

    void dropAll(Follow.Wish why) {
        for (PeerName peer : List.copyOf(linked)) {
            actions.add(new DownloadAction.Drop(peer, why));
            leave(peer);
        }
    }

    private void drop(PeerName peer, String why, boolean isForEver, long nowNanos) {
        if (!isLinked(peer)) return;
        leave(peer);
        tally.left(peer, nowNanos);
        lose(peer, why, isForEver, nowNanos);
        actions.add(new DownloadAction.Drop(peer, Follow.Wish.DONE));
        actions.add(new DownloadAction.TellNote(peer + " " + why));
    }

    private void leave(PeerName peer) {
        linked.remove(peer);
        failedToRead.remove(peer);
        selection.leave(peer);
        manifestFetch.leave(peer);
        badChunks.leave(peer);
    }
}
