package dev.fileswarm.tracker.admin;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.peer.member.Member;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of the operator's list of members. */
@Schema(name = "Member")
@JsonInclude(JsonInclude.Include.NON_NULL)
record MemberView(
        @Schema(requiredMode = REQUIRED) String name,
        @Nullable String key,
        @Schema(requiredMode = REQUIRED) boolean online,
        @Schema(requiredMode = REQUIRED) boolean banned,
        @Schema(requiredMode = REQUIRED) boolean ephemeral,
        @Schema(requiredMode = REQUIRED) List<String> groups,
        @Nullable String site,

        @Schema(description = "Absent if its last sign-in reported none.") @Nullable
        String agentVersion,

        @Schema(
                requiredMode = REQUIRED,
                description =
                        "Whether the agent is older than this tracker, or the member has a key and reported no version.")
        boolean outdated,

        @Schema(
                requiredMode = REQUIRED,
                pattern = REACHABILITY,
                description = "Whether the tracker could connect to it. Unknown while offline.")
        String reachability,

        @Schema(requiredMode = REQUIRED) Instant registeredAt,
        @Schema(requiredMode = REQUIRED) Instant lastSeenAt,
        @Schema(requiredMode = REQUIRED) List<PeerAddress> addresses,
        @Nullable Long freeDiskBytes,

        @Schema(description = "The id of the invitation that it joined by.") @Nullable
        String invitation,

        @Schema(description = "The IP address that it joined from.") @Nullable
        String joinedFrom,

        @Schema(requiredMode = REQUIRED) List<String> subscriptions) {
    static final String REACHABILITY = "reachable|unreachable|not-listening|unknown";

    static MemberView of(Member member, boolean outdated, List<String> subscriptions) {
        PeerInfo peer = member.peer();
        return new MemberView(
                peer.name().value(),
                peer.key(),
                peer.online(),
                member.banned(),
                peer.ephemeral(),
                peer.groups(),
                member.site(),
                peer.agentVersion(),
                outdated,
                reachabilityOf(member),
                peer.registeredAt(),
                peer.lastSeenAt(),
                peer.addresses(),
                member.freeDiskBytes(),
                member.invitation(),
                member.joinedFrom(),
                subscriptions);
    }

    static String reachabilityOf(Member member) {
        if (!member.peer().online()) return "unknown";
        if (!member.peer().listens()) return "not-listening";
        if (member.reachable() == null) return "unknown";
        return member.reachable() ? "reachable" : "unreachable";
    }
}
