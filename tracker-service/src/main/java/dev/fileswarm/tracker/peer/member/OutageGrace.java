package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.Presence;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The grace period after a store outage. No peer can renew its lease while the store is unreachable, so a lease that expired
 * during an outage says nothing about the peer. Peers get one lease duration to renew before they are reported offline.
 *
 * <p>An outage is a gap between two responses of the store. That also covers a call that stalls and then succeeds, as during
 * an election, and a tracker that was suspended. Thread-safe.
 */
@NullMarked
@Component
public final class OutageGrace {
    /** One heartbeat interval. A peer that renews on schedule outlasts a shorter gap on the lease that it has. */
    static final Duration MAX_GAP = Duration.ofSeconds(10);

    private Instant reachableSince = Instant.EPOCH;
    private @Nullable Instant lastResponse;
    private @Nullable Instant recoveredAt;

    /** Records a response of the store. The caller polls far more often than {@link #MAX_GAP}. */
    synchronized void storeResponded(Instant now) {
        if (!isReachable(now)) reachableSince = now;
        if (lastResponse != null && !isReachable(now)) recoveredAt = now;
        lastResponse = now;
    }

    /** False before the recovery too, so that a clock that was set back does not prolong the period. */
    synchronized boolean isActive(Instant now) {
        return recoveredAt != null && !now.isBefore(recoveredAt) && now.isBefore(recoveredAt.plus(Presence.LEASE));
    }

    /**
     * Whether an offline peer may only have been unable to renew its lease. That is so for one lease duration after an outage
     * or this tracker's start, unless the peer has been seen since.
     */
    public synchronized boolean excuses(Instant lastSeenAt, Instant now) {
        // The caller may have read its clock just before the recovery was recorded.
        boolean isInGrace =
                now.isAfter(reachableSince.minus(MAX_GAP)) && now.isBefore(reachableSince.plus(Presence.LEASE));
        return !isReachable(now) || (lastSeenAt.isBefore(reachableSince) && isInGrace);
    }

    /** When this tracker started, or its last outage ended. During an outage, that is {@code now}. */
    public synchronized Instant upSince(Instant now) {
        return isReachable(now) ? reachableSince : now;
    }

    private boolean isReachable(Instant now) {
        return lastResponse != null && !now.isAfter(lastResponse.plus(MAX_GAP));
    }
}
