package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.session.HelloCheck.Rejection;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The open links by peer: one each.
 *
 * <p>When two peers dial each other at once both see both links, and both keep the one dialled by the peer whose name comes
 * first. Otherwise the newer link is kept: nobody dials who still has one, so the older is dead at the other end. Guarded by
 * itself.
 */
final class LinkTable {
    /** Links that opened within this time of each other were dialled at once: a handshake may take so long. */
    private static final Duration AT_ONCE = Duration.ofSeconds(10);

    private final PeerName ownName;
    private final PoolSettings settings;
    private final Map<PeerName, PeerConnection> links = new HashMap<>();

    LinkTable(PeerName ownName, PoolSettings settings) {
        this.ownName = ownName;
        this.settings = settings;
    }

    /**
     * What became of a link that opened.
     *
     * @param rejection why it is not kept, if it is not
     * @param replaced the older link that is not kept, if there is one
     */
    record Admission(Optional<Rejection> rejection, Optional<PeerConnection> replaced) {}

    synchronized Admission admit(PeerConnection fresh) {
        Optional<PeerConnection> older = find(fresh.name());
        Optional<Rejection> rejection = older.isPresent() && isOlderKept(older.get(), fresh)
                ? Optional.of(duplicate())
                : checkPlace(fresh.name(), fresh.isDialled());
        if (rejection.isPresent()) return new Admission(rejection, Optional.empty());
        links.put(fresh.name(), fresh);
        return new Admission(Optional.empty(), older);
    }

    /**
     * Why there is no place for a link with that peer now, if there is none. Those who call take no places from those who are
     * dialled: whoever serves many may still fetch.
     */
    synchronized Optional<Rejection> checkPlace(PeerName name, boolean isDialled) {
        if (find(name).isPresent()) return Optional.empty(); // one of the two goes
        long dialled = links.values().stream().filter(PeerConnection::isDialled).count();
        long taken = isDialled ? dialled : links.size();
        int maxLinks = isDialled || dialled == 0 ? settings.maxLinks() : settings.maxLinksFetching();
        if (taken < maxLinks) return Optional.empty();
        String why = ownName + " has " + maxLinks + " links already; try another machine, or try again later";
        return Optional.of(new Rejection(CloseReason.TOO_MANY_LINKS, why));
    }

    static Rejection duplicate() {
        return new Rejection(CloseReason.DUPLICATE, "these two machines are already connected");
    }

    synchronized Optional<PeerConnection> find(PeerName name) {
        return Optional.ofNullable(links.get(name)).filter(PeerConnection::isOpen);
    }

    Optional<PeerConnection> find(PeerKey key) {
        return all().stream().filter(link -> link.key().equals(key)).findFirst();
    }

    synchronized void remove(PeerConnection connection) {
        if (connection.name() != null) links.remove(connection.name(), connection);
    }

    synchronized List<PeerConnection> all() {
        return links.values().stream().filter(PeerConnection::isOpen).toList();
    }

    private boolean isOlderKept(PeerConnection older, PeerConnection fresh) {
        boolean sameDialler = older.isDialled() == fresh.isDialled();
        boolean atOnce = fresh.openedNanos() - older.openedNanos() < AT_ONCE.toNanos();
        if (sameDialler || !atOnce || !older.key().equals(fresh.key())) return false;
        boolean ownComesFirst = ownName.compareTo(fresh.name()) < 0;
        return older.isDialled() == ownComesFirst;
    }
}
