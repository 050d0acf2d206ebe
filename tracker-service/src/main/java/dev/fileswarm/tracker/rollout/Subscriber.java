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

    /** A retry makes an online subscriber check its files, so it counts as live only once it has said so again. */
    Report reportIn(RolloutDocument rollout) {
        if (stored == null) return Report.waiting(rollout, null);
        Report report = stored.report().in(rollout);
        boolean isUnconfirmed =
                peer.online() && report.state() == SubscriberState.LIVE && report.attempt() != rollout.attempt();
        return isUnconfirmed ? Report.waiting(rollout, report.liveVersion()) : report;
    }

    /** A subscriber that has blocked the reader looks offline, and its later reports are withheld. */
    Subscriber seenWith(Sight sight) {
        if (!sight.isHidden(peer)) return this;
        PeerInfo seen = sight.see(peer);
        return new Subscriber(seen, stored == null || stored.updatedAt().isAfter(seen.lastSeenAt()) ? null : stored);
    }
}
