package dev.fileswarm.tracker.event;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagView;
import dev.fileswarm.tracker.content.OfferView;
import java.time.Instant;
import java.util.List;

/** The data of the events that have no form of their own elsewhere. */
final class EventViews {
    private EventViews() {}

    record Ready(String trackerId, long leaseSeconds, boolean narrowed) {}

    record PeerOffline(String name, Instant lastSeenAt) {}

    record Offers(List<OfferView> added, List<RemovedOffer> removed) {}

    record RemovedOffer(String content, String name, String owner) {
        static RemovedOffer of(ContentId content, String name, PeerName owner) {
            return new RemovedOffer(content.toString(), name, owner.value());
        }
    }

    record Archives(String owner, String name) {}

    record Change(TagView tag, String change) {}

    record Reason(String reason) {}

    record Nothing() {}
}
