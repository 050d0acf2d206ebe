package dev.fileswarm.agent.tracker.offer;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;

/**
 * A peer's claim to a content under a file name. Size and layout are the content id's.
 *
 * @param sha1 the owner's claim, or null
 * @param online whether the owner is online
 * @param addresses the owner's; empty for readers that are not signed in
 * @param agentless whether the owner has no key, and so no agent that serves the file
 */
public record Offer(
        String name,
        PeerName owner,
        ContentId content,
        String sha1,
        boolean online,
        Instant offeredAt,
        List<PeerEndpoint> addresses,
        Boolean agentless) {
    public Offer {
        Required.field("name", name);
        Required.field("owner", owner);
        Required.field("content", content);
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        agentless = Boolean.TRUE.equals(agentless);
    }
}
