package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.PeerInfo;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** One subscription of one peer. */
@Schema(name = "Subscription")
@JsonInclude(JsonInclude.Include.NON_NULL)
record SubscriptionView(
        @Schema(requiredMode = REQUIRED, example = "web-1") String peer,
        @Schema(requiredMode = REQUIRED, example = "ann") String owner,

        @Schema(description = "Absent for all of the owner's artifacts.", example = "model") @Nullable
        String name,

        @Schema(requiredMode = REQUIRED, example = "latest") String tag,

        @Schema(requiredMode = REQUIRED, description = "Whether the subscriber is online.")
        boolean online) {

    static SubscriptionView of(PeerInfo peer, Subscription subscription) {
        return new SubscriptionView(
                peer.name().value(),
                subscription.owner().value(),
                subscription.name(),
                subscription.tag(),
                peer.online());
    }
}
