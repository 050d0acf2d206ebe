package dev.fileswarm.agent.tracker.machine;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;

/** A peer that this one has blocked. */
public record Block(PeerName name, Instant since) {
    public Block {
        Required.field("name", name);
        Required.field("since", since);
    }
}
