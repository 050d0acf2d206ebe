package dev.fileswarm.tracker.swarm;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Connectivity;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.shared.Caches;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * Asks holders behind NAT or a firewall to connect to the downloaders to which they are listed. Downloaders of every release poll that
 * list and use a holder that is already connected, so they need no request of their own. The state is in memory: losing it repeats an event.
 */
@NullMarked
@Component
class DialBacks {
    /** Longer than a waiting download's pause between two polls. */
    private static final Duration RETENTION = Duration.ofSeconds(40);

    private static final int MAX_DOWNLOADS = 20_000;

    private final Peers peers;
    private final Connectivity connectivity;
    private final ApplicationEventPublisher events;
    private final Clock clock;
    private final Cache<Download, DialBackChoice> choices = Caches.builder()
            .expireAfterAccess(RETENTION)
            .maximumSize(MAX_DOWNLOADS)
            .build();

    /** Includes the addresses, because an agent that has restarted or moved needs new links. */
    private record Download(PeerName name, List<PeerAddress> addresses, ContentId content) {}

    DialBacks(Peers peers, Connectivity connectivity, ApplicationEventPublisher events, Clock clock) {
        this.peers = peers;
        this.connectivity = connectivity;
        this.events = events;
        this.clock = clock;
    }

    /** A member has asked for up to {@code limit} holders, and gets these. */
    void listed(PeerName name, ContentId content, List<Holders.Holder> holders, int limit) {
        PeerInfo downloader = peers.online(List.of(name)).get(name);
        if (downloader == null || !downloader.serves()) return;

        OptionalInt held = holders.size() < limit ? OptionalInt.of(0) : OptionalInt.empty();
        List<DialBackChoice.Candidate> others = new ArrayList<>();
        for (Holders.Holder holder : holders) {
            PeerName other = holder.peer().name();
            if (other.equals(name)) held = OptionalInt.of(holder.holding().held());
            else
                others.add(new DialBackChoice.Candidate(
                        other, connectivity.mayBeClosed(other), holder.holding().complete()));
        }
        Collections.shuffle(others, ThreadLocalRandom.current());

        Instant now = clock.instant();
        List<PeerName> dialers = choices.get(
                        new Download(name, downloader.addresses(), content), _ -> new DialBackChoice(now))
                .choose(others, connectivity.mayBeClosed(name), held, now);
        if (!dialers.isEmpty()) events.publishEvent(new PeerEvent.DialBack(name, dialers));
    }
}
