package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.TrackerFeature;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Instant;
import java.util.List;

/**
 * What a tracker says about itself.
 *
 * @param open whether strangers may join and read
 * @param clusterKey signs credentials
 * @param features the names of its {@link TrackerFeature}s; null from a tracker before 0.3.0
 */
public record TrackerInfo(
        String trackerId,
        String version,
        boolean open,
        Instant serverTime,
        int leaseSeconds,
        PeerKey clusterKey,
        List<String> features) {
    public TrackerInfo {
        Required.field("trackerId", trackerId);
        Required.field("clusterKey", clusterKey);
    }
}
