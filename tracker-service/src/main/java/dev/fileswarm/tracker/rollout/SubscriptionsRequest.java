package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagId;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A peer's whole set of subscriptions. */
record SubscriptionsRequest(
        @NotNull @Size(max = MAX_ITEMS) List<@NotNull @Valid Item> items,

        @Schema(
                description =
                        "What the peer keeps copies of. An archive gets assignments, but is no subscriber of any rollout.")
        @Nullable
        @Size(max = MAX_ITEMS)
        List<@NotNull @Valid Archive> archives) {
    /** Ten times the usual quota. */
    static final int MAX_ITEMS = 10_000;

    @Schema(name = "ArchiveRequest")
    record Archive(
            @NotNull String owner,

            @Schema(description = "Leave it out for all of the owner's artifacts.") @Nullable
            String name,

            @Schema(description = "Leave it out for all tags.") @Nullable
            String tag) {}

    @Schema(name = "SubscriptionRequest")
    record Item(
            @NotNull String owner,

            @Schema(description = "Leave it out to follow all of the owner's artifacts.") @Nullable
            String name,

            @NotNull String tag,

            @Schema(description = "Whether the peer vouches for a version only through the hooks that it reports.")
            @Nullable
            Boolean attachable) {
        Subscription subscription() {
            TagId.requireValidName(tag);
            return new Subscription(new PeerName(owner), name, tag);
        }
    }

    List<Subscription> archived() {
        if (archives == null) return List.of();
        return archives.stream()
                .map(one -> new Subscription(
                        new PeerName(one.owner()), one.name(), Objects.requireNonNullElse(one.tag(), Subscription.ALL)))
                .toList();
    }

    List<Subscription> subscriptions() {
        return items.stream().map(Item::subscription).toList();
    }

    List<Subscription> attachable() {
        return items.stream()
                .filter(item -> Boolean.TRUE.equals(item.attachable()))
                .map(Item::subscription)
                .toList();
    }
}
