package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Sight;
import org.jspecify.annotations.Nullable;

/**
 * A peer whose subscriptions cover a tag.
 *
 * @param stored its last report about the tag; null if it has sent none
 */
record Subscriber(PeerInfo peer, @Nullable ReportDocument stored) {
    /** The name in lower case. */
    String key() {
        return peer.name().key();
    }

    Report reportIn(RolloutDocument rollout) {
        return stored == null ? Report.waiting(rollout, null) : stored.report().in(rollout);
    }

    /** A subscriber that has blocked the reader looks offline, and its later reports are withheld. */
    Subscriber seenWith(Sight sight) {
        if (!sight.isHidden(peer)) return this;
        PeerInfo seen = sight.see(peer);
        return new Subscriber(seen, stored == null || stored.updatedAt().isAfter(seen.lastSeenAt()) ? null : stored);
    }
}
