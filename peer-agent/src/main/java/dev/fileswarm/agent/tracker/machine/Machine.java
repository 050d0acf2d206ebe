package dev.fileswarm.agent.tracker.machine;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A member as the operator sees it.
 *
 * @param agentVersion null if it has reported none
 * @param outdated whether its agent is older than the tracker
 * @param invitation the id of the invitation that it joined by
 */
@NullMarked
public record Machine(
        String name,
        @Nullable String key,
        boolean online,
        boolean banned,
        boolean ephemeral,
        List<String> groups,
        @Nullable String site,
        @Nullable String agentVersion,
        boolean outdated,
        String reachability,
        Instant registeredAt,
        Instant lastSeenAt,
        List<PeerEndpoint> addresses,
        @Nullable Long freeDiskBytes,
        @Nullable String invitation,
        @Nullable String joinedFrom,
        List<String> subscriptions) {

    /** A member with its invitation, its artifacts and its last reports. */
    public record Details(
            Machine member,
            @Nullable Invitation invitation,
            List<String> owns,
            List<String> writes,
            List<Report> reports) {}

    /** A member's last report about a tag. */
    public record Report(
            String tag,
            State state,
            @Nullable Long liveVersion,
            @Nullable String reason,
            Instant updatedAt,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Health health) {}
}
