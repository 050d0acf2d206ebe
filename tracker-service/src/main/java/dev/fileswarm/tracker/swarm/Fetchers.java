package dev.fileswarm.tracker.swarm;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.shared.Caches;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.stereotype.Component;

/**
 * Who fetches a content, as far as they asked this tracker of late. They hold nothing yet, or little; those who know each other before
 * the first chunk is out pass it on the moment that they have it, where the others would have to look for it first.
 *
 * <p>In memory alone: whoever still fetches asks again soon, here or at another tracker.
 */
@Component
class Fetchers {
    private static final Duration REMEMBERED = Duration.ofSeconds(30);
    private static final int MAX_CONTENTS = 10_000;
    private static final int MAX_ASKS = 500;
    /** Some will be offline by now. */
    private static final int CANDIDATES_EACH = 2;

    private final Peers peers;
    private final Clock clock;
    private final Cache<ContentId, Asks> asked = Caches.builder()
            .expireAfterAccess(REMEMBERED)
            .maximumSize(MAX_CONTENTS)
            .build();

    Fetchers(Peers peers, Clock clock) {
        this.peers = peers;
        this.clock = clock;
    }

    private record Ask(PeerName peer, long millis) {}

    /** The last that came, of which one peer may have made several: who asks often has few links yet. */
    private static final class Asks {
        private final List<Ask> last = new ArrayList<>();
        private int next;

        synchronized void add(Ask ask) {
            if (last.size() < MAX_ASKS) last.add(ask);
            else last.set(next, ask);
            next = (next + 1) % MAX_ASKS;
        }

        /** From a random place on. */
        synchronized Set<PeerName> some(PeerName except, int count, long sinceMillis) {
            Set<PeerName> some = new HashSet<>();
            int start = last.isEmpty() ? 0 : ThreadLocalRandom.current().nextInt(last.size());
            for (int i = 0; i < last.size() && some.size() < count; i++) {
                Ask ask = last.get((start + i) % last.size());
                if (ask.millis() >= sinceMillis && !ask.peer().equals(except)) some.add(ask.peer());
            }
            return some;
        }
    }

    /** Notes that the peer fetches the content, and names others who do; at random where there are more. */
    List<PeerInfo> join(ContentId content, PeerName peer, int limit, Sight reader) {
        long nowMillis = clock.millis();
        Asks asks = asked.get(content, _ -> new Asks());
        Set<PeerName> others = asks.some(peer, limit * CANDIDATES_EACH, nowMillis - REMEMBERED.toMillis());
        asks.add(new Ask(peer, nowMillis));
        return peers.online(others).values().stream()
                .filter(other -> other.serves() && !reader.isHidden(other))
                .limit(limit)
                .toList();
    }
}
