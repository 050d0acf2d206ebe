package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.shared.PeerName;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A peer's whole set of subscriptions. */
record SubscriptionsRequest(@NotNull List<@NotNull @Valid Item> items) {

    @Schema(name = "SubscriptionRequest")
    record Item(
            @NotNull String owner,

            @Schema(description = "Leave it out to follow all of the owner's artifacts.") @Nullable
            String name,

            @NotNull String tag) {}

    List<Subscription> subscriptions() {
        return items.stream()
                .map(item -> new Subscription(PeerName.of(item.owner()), item.name(), item.tag()))
                .toList();
    }
}
