package dev.fileswarm.agent.tracker.machine;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.PeerName;

/** A name that the tracker's operator has shut out. */
public record Ban(PeerName name) {
    public Ban {
        Required.field("name", name);
    }
}
