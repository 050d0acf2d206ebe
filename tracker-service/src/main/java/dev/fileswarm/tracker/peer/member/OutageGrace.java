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

    private final Streak responses = new Streak();

    /** Only the responses at which the two clocks agreed. Nothing ends by time without them. */
    private final Streak agreements = new Streak();

    private @Nullable Instant recoveredAt;

    /** Records a response of the store. The caller polls far more often than {@link #MAX_GAP}. */
    synchronized void storeResponded(Instant now) {
        if (agreements.last != null && !agreements.lastsAt(now)) recoveredAt = now;
        agreements.add(now);
        responses.add(now);
    }

    /** Records a response of a store whose clock disagrees. Peers can still renew their leases, so this is no outage for them. */
    synchronized void storeDisagreed(Instant now) {
        responses.add(now);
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
        Instant since = responses.since;
        boolean isInGrace = now.isAfter(since.minus(MAX_GAP)) && now.isBefore(since.plus(Presence.LEASE));
        return !responses.lastsAt(now) || (lastSeenAt.isBefore(since) && isInGrace);
    }

    /** When this tracker started, or its last outage ended. During an outage, or while its clock is off, that is {@code now}. */
    public synchronized Instant upSince(Instant now) {
        return agreements.lastsAt(now) ? agreements.since : now;
    }

    /** A series of responses without a gap. */
    private static final class Streak {
        private Instant since = Instant.EPOCH;
        private @Nullable Instant last;

        void add(Instant now) {
            if (!lastsAt(now)) since = now;
            last = now;
        }

        boolean lastsAt(Instant now) {
            return last != null && !now.isAfter(last.plus(MAX_GAP));
        }
    }
}
