package dev.fileswarm.agent.tracker.machine;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.PeerName;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Whether this member's name had another key before.
 *
 * @param earlierAgents the online agents before 0.3.0 that may have pinned that key
 */
@NullMarked
public record NameReuse(boolean reused, List<PeerName> earlierAgents) {
    public NameReuse {
        Required.field("earlierAgents", earlierAgents);
    }
}
