package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.tracker.artifact.Audience;
import dev.fileswarm.tracker.artifact.ReadAccess;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Looks up subscriptions and reports by member instead of by tag. It applies no reader's restrictions. */
@Service
public class MemberRollouts {
    private final SubscriptionStore subscriptions;
    private final ReportStore reports;
    private final ReadAccess access;

    MemberRollouts(SubscriptionStore subscriptions, ReportStore reports, ReadAccess access) {
        this.subscriptions = subscriptions;
        this.reports = reports;
        this.access = access;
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

    /** The tracker takes no reports from a member that cannot read the artifact, so its last one does not say how it stands. */
    public List<LastReport> reportsOf(PeerInfo member) {
        List<ReportDocument> all = reports.ofMember(Membership.of(member).text());
        Function<ArtifactId, Audience> audiences = access.audiencesOf(
                all.stream().map(MemberRollouts::artifactOf).distinct().toList());
        return all.stream()
                .map(stored ->
                        audiences.apply(artifactOf(stored)).includes(member) ? asReported(stored) : asShutOut(stored))
                .sorted(Comparator.comparing(LastReport::tag))
                .toList();
    }

    private static ArtifactId artifactOf(ReportDocument stored) {
        return TagId.parse(stored.rollout()).artifact();
    }

    private static LastReport asReported(ReportDocument stored) {
        return new LastReport(
                stored.rollout(),
                stored.report().state().toString(),
                stored.report().liveVersion(),
                stored.report().reason(),
                stored.updatedAt(),
                stored.report().health());
    }

    private static LastReport asShutOut(ReportDocument stored) {
        return new LastReport(
                stored.rollout(),
                "waiting",
                stored.report().liveVersion(),
                "not a reader of this private artifact",
                stored.updatedAt(),
                null);
    }
}
