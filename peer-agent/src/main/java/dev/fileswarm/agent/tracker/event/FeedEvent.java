package dev.fileswarm.agent.tracker.event;

import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.offer.Offer;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the tracker's stream of events tells. Events are hints; the tracker's lists are the truth. */
public sealed interface FeedEvent {
    /**
     * The stream is open.
     *
     * @param isResumed whether what happened since the last one ended follows; otherwise only the lists tell
     * @param isNarrowed whether presence events come only for machines that offer files
     */
    record Opened(boolean isResumed, boolean isNarrowed) implements FeedEvent {}

    record PeerOnline(PeerInfo peer) implements FeedEvent {}

    record PeerOffline(PeerName name, Instant lastSeenAt) implements FeedEvent {
        public PeerOffline {
            Required.field("name", name);
        }
    }

    /** Offers that came and went. */
    record OffersChanged(List<Offer> added, List<OfferKey> removed) implements FeedEvent {
        public OffersChanged {
            added = added == null ? List.of() : List.copyOf(added);
            removed = removed == null ? List.of() : List.copyOf(removed);
        }
    }

    /** Which offer. */
    record OfferKey(ContentId content, String name, PeerName owner) {
        public OfferKey {
            Required.field("content", content);
            Required.field("name", name);
            Required.field("owner", owner);
        }
    }

    /** Something waits in the inbox. */
    record MessageWaiting() implements FeedEvent {}

    /** The assignment for one of this peer's subscriptions has changed. */
    record Assigned(Assignment assignment) implements FeedEvent {}

    /** A rollout or an archive of a watched artifact has changed. The rollout is null for an archive. */
    record RolloutChanged(PeerName owner, ArtifactName name, Rollout rollout) implements FeedEvent {
        public RolloutChanged {
            Required.field("owner", owner);
            Required.field("name", name);
        }
    }

    /** Another machine has moved a tag of a watched artifact by a change. Neither is verified. */
    record Changed(SignedTag tag, String change) implements FeedEvent {
        public Changed {
            Required.field("tag", tag);
            Required.field("change", change);
        }
    }

    /**
     * The readers of an artifact that this machine reads have changed.
     *
     * @param artifact null if the event does not say which
     */
    record ReadersChanged(@Nullable ArtifactId artifact) implements FeedEvent {}

    /** A peer asked where this one is. */
    record Introduced(PeerInfo from) implements FeedEvent {
        public Introduced {
            Required.field("from", from);
        }
    }

    /** A machine needs this one, and may be unable to connect to it. */
    record DialBack(PeerInfo peer) implements FeedEvent {}

    /** Events were missed: only the lists tell. */
    record Resync(String reason) implements FeedEvent {}

    /** The stream has ended, or could not be opened; it is tried again. */
    record Ended(String why) implements FeedEvent {}
}
