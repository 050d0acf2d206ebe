package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.Health;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes for subscriptions. They have no field for a hook, and do not change a subscription that has one. */
@NullMarked
record SubscriptionRoutes(SubscriptionsService subscriptions, PathGuard guard) {
    /** One followed artifact, without its hook's command, which may hold secrets. */
    record Followed(
            String reference,
            String folder,
            String artifact,
            boolean hasHook,
            boolean isConfigured,
            boolean isPinned,
            @Nullable Long liveVersion,
            @Nullable Long wantedVersion,
            SubscriberProgress progress,
            @Nullable Health health) {
        static Followed of(SubscriptionStatus status) {
            Subscription subscription = status.subscription();
            return new Followed(
                    subscription.reference(),
                    subscription.folder(),
                    status.artifact(),
                    subscription.judgesSwitches(),
                    status.configured(),
                    subscription.pinsVersion(),
                    status.liveVersion(),
                    status.wantedVersion(),
                    status.progress(),
                    status.health().orElse(null));
        }
    }

    record Wanted(String reference, String folder) {
        Wanted {
            Objects.requireNonNull(reference);
            Objects.requireNonNull(folder);
        }
    }

    void addTo(PageApi api) {
        api.query(
                "subscriptions",
                () -> subscriptions.list().stream().map(Followed::of).toList());
        api.action("subscriptions", Wanted.class, this::subscribe);
        api.action("unsubscriptions", String.class, folder -> subscriptions.unsubscribe(writable(folder)));
    }

    /** Subscribing again retries after a failure, and keeps the options that a command has set. */
    private void subscribe(Wanted wanted) throws AgentException, IOException, InterruptedException {
        Subscription plain = parse(wanted.reference(), writable(wanted.folder()));
        List<Subscription> all = subscriptions.list().stream()
                .map(SubscriptionStatus::subscription)
                .toList();
        // A subscription by name would take the artifact away from the wildcard, and so from its hook.
        if (all.stream()
                .anyMatch(other -> other.judgesSwitches()
                        && other.pattern().equals(plain.pattern().wildcard()))) {
            throw ErrorCode.NOT_PERMITTED.exception(
                    plain.reference() + " is covered by a subscription with a hook, which the page cannot change",
                    "use the command line");
        }
        subscriptions.subscribe(all.stream()
                .filter(existing -> existing.pattern().equals(plain.pattern())
                        && existing.folder().equals(plain.folder()))
                .findFirst()
                .orElse(plain));
    }

    private String writable(String path) throws AgentException, IOException {
        Path folder = FolderListing.absolute(path).normalize();
        guard.requireWritable(folder);
        return folder.toString();
    }

    private static Subscription parse(String reference, String folder) throws AgentException {
        return UserInput.parse(
                () -> Subscription.of(reference, folder),
                ErrorCode.BAD_REFERENCE,
                "write OWNER/NAME[:TAG], such as anna/model:stable");
    }
}
