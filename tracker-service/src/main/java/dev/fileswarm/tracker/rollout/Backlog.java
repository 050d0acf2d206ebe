package dev.fileswarm.tracker.rollout;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.shared.Caches;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Component;

/**
 * The tags whose subscribers have changed since their rollouts were advanced. Advancing one reads all its subscribers, so a tag is
 * due only once its changes and its waiting time have earned that many reads. The work for each change then does not grow with the
 * fleet. Thread-safe.
 */
@Component
class Backlog {
    /** A rollout of up to this many subscribers is advanced by the request that changes it. */
    static final int SMALL_ROLLOUT = 100;

    private static final int READS_PER_CHANGE = 10;
    private static final int READS_PER_TICK = 300;
    private static final int MAX_LARGE_ROLLOUTS = 10_000;

    private final Cache<TagId, Integer> largeSizes =
            Caches.builder().maximumSize(MAX_LARGE_ROLLOUTS).build();

    private final Map<TagId, Integer> earnedReads = new HashMap<>();

    /** Notes how many subscribers a tag has. */
    void counted(TagId tag, int subscribers) {
        if (subscribers > SMALL_ROLLOUT) largeSizes.put(tag, subscribers);
        else largeSizes.invalidate(tag);
    }

    boolean isSmall(TagId tag) {
        return largeSizes.getIfPresent(tag) == null;
    }

    /** Notes one change. */
    synchronized void add(TagId tag) {
        earnedReads.merge(tag, READS_PER_CHANGE, Integer::sum);
    }

    /** Counts one interval of waiting, and removes and returns the tags that are due. */
    synchronized List<TagId> tick() {
        earnedReads.replaceAll((_, reads) -> reads + READS_PER_TICK);
        List<TagId> due = earnedReads.entrySet().stream()
                .filter(entry ->
                        entry.getValue() >= Objects.requireNonNullElse(largeSizes.getIfPresent(entry.getKey()), 0))
                .map(Map.Entry::getKey)
                .toList();
        due.forEach(earnedReads::remove);
        return due;
    }
}
