package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Looks up subscriptions and reports by member instead of by tag. It applies no reader's restrictions. */
@Service
public class MemberRollouts {
    private final SubscriptionStore subscriptions;
    private final ReportStore reports;

    MemberRollouts(SubscriptionStore subscriptions, ReportStore reports) {
        this.subscriptions = subscriptions;
        this.reports = reports;
    }

    /** A member's last report about one tag. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LastReport(
            @Schema(requiredMode = REQUIRED, example = "ann/model:latest")
            String tag,

            @Schema(requiredMode = REQUIRED, example = "live")
            String state,

            @Nullable Long liveVersion,

            @Schema(description = "Why it waits or has failed. Untrusted text, which may have line feeds.") @Nullable
            String reason,

            @Schema(requiredMode = REQUIRED) Instant updatedAt,

            @Nullable Health health) {}

    /** The subscriptions of those members that have any, each as {@code owner/name:tag}. Archives are left out. */
    public Map<PeerName, List<String>> subscriptionsOf(List<PeerInfo> members) {
        return subscriptions.ofMembers(members.stream().map(Membership::of).toList()).values().stream()
                .collect(Collectors.toMap(SubscriptionsDocument::peer, SubscriptionsDocument::items));
    }

    public List<LastReport> reportsOf(PeerInfo member) {
        return reports.ofMember(Membership.of(member).text()).stream()
                .map(stored -> new LastReport(
                        stored.rollout(),
                        stored.report().state().toString(),
                        stored.report().liveVersion(),
                        stored.report().reason(),
                        stored.updatedAt(),
                        stored.report().health()))
                .sorted(Comparator.comparing(LastReport::tag))
                .toList();
    }
}
