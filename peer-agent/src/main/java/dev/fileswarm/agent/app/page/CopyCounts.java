package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Caches how many complete copies of each content are online, since each count costs a request to the tracker. Thread-safe. */
@NullMarked
final class CopyCounts {
    /** Per call, which the page makes every two seconds. This keeps a page far below the tracker's rate limit. */
    static final int MAX_LOOKUPS = 20;

    static final Duration MAX_AGE = Duration.ofSeconds(15);

    /** Asks the tracker. */
    interface Lookup {
        int completeCopies(ContentId content) throws AgentException;
    }

    private record Counted(int copies, long atNanos) {}

    private final Lookup lookup;
    private final Clock clock;
    private final Map<ContentId, Counted> cache = new ConcurrentHashMap<>();

    CopyCounts(Lookup lookup, Clock clock) {
        this.lookup = lookup;
        this.clock = clock;
    }

    /** Returns the counts by content id. Those that would exceed {@link #MAX_LOOKUPS} are left for a later call. */
    Map<String, Integer> of(List<ContentId> contents) throws AgentException {
        long nowNanos = clock.nanos();
        cache.values().removeIf(counted -> nowNanos - counted.atNanos() > MAX_AGE.toNanos());
        Map<String, Integer> counts = new HashMap<>();
        int lookups = 0;
        for (ContentId content : contents) {
            Counted counted = cache.get(content);
            if (counted == null) {
                if (lookups == MAX_LOOKUPS) continue;
                lookups++;
                counted = new Counted(lookup.completeCopies(content), nowNanos);
                cache.put(content, counted);
            }
            counts.put(content.toString(), counted.copies());
        }
        return counts;
    }
}
