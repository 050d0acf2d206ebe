package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.http.Required;
import java.time.Instant;
import java.util.List;

record Challenge(String nonce, String trackerId, Instant expiresAt, List<String> features) {
    Challenge {
        Required.field("nonce", nonce);
        Required.field("trackerId", trackerId);
    }
}
