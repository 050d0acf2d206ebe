package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.Tokens;
import dev.fileswarm.tracker.store.StoreClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Does what time alone makes due. Every tracker sweeps; each step is taken by whichever comes first, and a crash leaves
 * nothing that the next round does not find.
 */
@Component
class Sweeper {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);
    private static final long PRESENCE_EVERY_MILLIS = 1_000;
    private static final long REST_EVERY_MILLIS = 60_000;
    private static final int AT_A_TIME = 500;

    /** By then each tracker has written, or given up, a lease that it reckoned by an earlier time. */
    private static final Duration LEASES_COME_LATE = Duration.ofMinutes(1);

    static final Duration KEYLESS_LAPSE = Duration.ofHours(24);
    private static final Duration EPHEMERAL_LAPSE = Duration.ofHours(24);
    private static final Duration REMOVAL_GRACE = Duration.ofSeconds(30);

    private final PeerStore peers;
    private final Presence presence;
    private final Removal removal;
    private final Tokens tokens;
    private final Operators operators;
    private final StoreClock storeClock;
    private final Clock clock;
    private final OutageGrace grace;

    /** Whose lease ended before is known to be offline: with the years, most names are. */
    private volatile Instant toldUntil = Instant.EPOCH;

    Sweeper(
            PeerStore peers,
            Presence presence,
            Removal removal,
            Tokens tokens,
            Operators operators,
            StoreClock storeClock,
            OutageGrace grace,
            Clock clock) {
        this.peers = peers;
        this.presence = presence;
        this.removal = removal;
        this.tokens = tokens;
        this.operators = operators;
        this.storeClock = storeClock;
        this.grace = grace;
        this.clock = clock;
    }

    /** Tells that peers whose lease is over are offline, except during the {@link OutageGrace}. */
    @Scheduled(fixedDelay = PRESENCE_EVERY_MILLIS)
    synchronized void sweepPresence() {
        Instant before = toldUntil;
        // Unless this comes to its end: the store may be another by then, or have leases of a clock that was wrong.
        toldUntil = Instant.EPOCH;
        unlessStoreIsAway(() -> {
            Instant now = clock.instant(); // read first, so that a clock which jumps during the check ends nothing
            if (!storeClock.agrees()) {
                grace.storeDisagreed(clock.instant());
                return;
            }
            Instant responded = clock.instant();
            grace.storeResponded(responded);
            if (grace.isActive(responded)) return;
            Instant from = (before.isBefore(now) ? before : now).minus(LEASES_COME_LATE);
            List<PeerDocument> lapsed = peers.lapsed(from, now, AT_A_TIME);
            for (PeerDocument peer : lapsed) {
                presence.tellOffline(peer.peerName());
                grace.storeResponded(clock.instant()); // a long sweep is no outage
            }
            toldUntil = lapsed.size() < AT_A_TIME ? now : before;
        });
    }

    @Scheduled(fixedDelay = REST_EVERY_MILLIS)
    void sweepRest() {
        unlessStoreIsAway(() -> {
            operators.renew(); // first, since a removal may fail again and again
            Instant now = clock.instant();
            if (!storeClock.agrees()) return;
            peers.keylessUnusedSince(now.minus(KEYLESS_LAPSE), AT_A_TIME).forEach(removal::remove);
            peers.ephemeralUnseenSince(now.minus(EPHEMERAL_LAPSE), AT_A_TIME).stream()
                    .filter(peer -> !grace.excuses(peer.lastSeenAt(), now))
                    .forEach(removal::removeIfOffline);
            peers.leavingSince(now.minus(REMOVAL_GRACE), AT_A_TIME).forEach(removal::remove);
            tokens.forgetExpired(now);
        });
    }

    /** Requests tell that the store is away; a sweep just comes again. */
    private static void unlessStoreIsAway(Runnable sweep) {
        try {
            sweep.run();
        } catch (RuntimeException e) {
            LOG.debug("A sweep failed and will be repeated", e);
        }
    }
}
