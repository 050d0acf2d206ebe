package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.name.PeerName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The other machines of a download's site, and which of them it can count on. */
@NullMarked
final class Neighbors {
    /** A firewall drops a connection in silence, so the dial itself fails only much later. */
    private static final long CONNECT_NANOS = 2_000_000_000L;

    /** Until the earlier importers have heard of a new one, they still import its share. */
    private static final long JOIN_NANOS = 500_000_000L;

    private final Set<PeerName> names = new HashSet<>();
    private final Set<PeerName> present = new HashSet<>();

    /** Until when each importer and holder is waited for while it is not present. */
    private final Map<PeerName, Long> deadlineNanos = new HashMap<>();

    private final SiteView firstView;
    private final long startNanos;
    private SiteView view;

    Neighbors(SiteView view, long nowNanos) {
        this.firstView = view;
        this.view = view;
        this.startNanos = nowNanos;
        view.holders().forEach(name -> deadlineNanos.put(name, nowNanos + CONNECT_NANOS));
    }

    void update(SiteView next, long nowNanos) {
        view = next;
        names.addAll(next.neighbors());
        next.importers().forEach(name -> deadlineNanos.putIfAbsent(name, nowNanos + CONNECT_NANOS));
    }

    SiteView view() {
        return view;
    }

    boolean contains(PeerName peer) {
        return names.contains(peer);
    }

    /** The peer has sent its map, or is alive and has no room for a link. */
    void answered(PeerName peer) {
        present.add(peer);
    }

    /** The peer has left, or cannot be reached. */
    void lost(PeerName peer) {
        present.remove(peer);
        deadlineNanos.replace(peer, startNanos);
    }

    /** Whether this machine leaves all importing to others. */
    boolean hasNoShare() {
        return !view.importers().isEmpty() && !view.importers().contains(view.self());
    }

    List<PeerName> otherImporters(long nowNanos) {
        return view.importers().stream()
                .filter(name -> !name.equals(view.self()) && (present.contains(name) || isConnecting(name, nowNanos)))
                .toList();
    }

    /** Whether the download has only just begun, and does not know yet what the site holds. */
    boolean awaitsHolders(long nowNanos) {
        return firstView.holders().stream().anyMatch(name -> isConnecting(name, nowNanos));
    }

    /** Whether this importer's share has yet to take effect. */
    boolean isJoining(long nowNanos) {
        return nowNanos - startNanos < JOIN_NANOS && firstView.importers().indexOf(view.self()) > 0;
    }

    private boolean isConnecting(PeerName name, long nowNanos) {
        return !present.contains(name) && deadlineNanos.getOrDefault(name, nowNanos) - nowNanos > 0;
    }
}
