package dev.fileswarm.agent.gateway.hub;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.hub.HubRepository;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Spares the tracker a lookup for each file that a client asks for, and answers with the last result while the tracker is
 * unreachable. Misses are not cached. Thread-safe.
 */
final class RevisionCache {
    private static final int MAX_ENTRIES = 1_024;
    private static final Duration FRESH_FOR = Duration.ofSeconds(1);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    private final Repositories repositories;
    private final Clock clock;

    @GuardedBy("this")
    private final LinkedHashMap<Key, Entry> entries = new LinkedHashMap<>();

    private record Key(HubRepository.Type type, String id, String revision) {}

    private record Entry(Revision revision, long expiryNanos) {}

    RevisionCache(Repositories repositories, Clock clock) {
        this.repositories = repositories;
        this.clock = clock;
    }

    Revision resolve(HubRequest request) throws NotFoundException, AgentException, IOException {
        Key key = new Key(request.type(), request.id(), request.revision());
        Entry known = get(key);
        if (known != null && clock.nanos() - known.expiryNanos() < 0) return known.revision();
        try {
            Revision revision = repositories.resolve(request);
            put(key, revision, FRESH_FOR);
            // The client's next requests name the hash.
            put(new Key(key.type(), key.id(), revision.sha()), revision, FRESH_FOR);
            return revision;
        } catch (NotFoundException e) {
            remove(key);
            throw e;
        } catch (AgentException e) {
            if (e.is(ErrorCode.ROLLOUT_HALTED)) remove(key);
            if (known == null || e.kind() != AgentException.Kind.FAILED || e.is(ErrorCode.ROLLOUT_HALTED)) throw e;
            put(key, known.revision(), RETRY_AFTER);
            return known.revision();
        }
    }

    private synchronized @Nullable Entry get(Key key) {
        return entries.get(key);
    }

    private synchronized void put(Key key, Revision revision, Duration lifetime) {
        entries.putLast(key, new Entry(revision, clock.nanos() + lifetime.toNanos()));
        if (entries.size() > MAX_ENTRIES) entries.pollFirstEntry();
    }

    private synchronized void remove(Key key) {
        entries.remove(key);
    }
}
