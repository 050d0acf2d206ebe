package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.AgentSettings;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.AgentClient;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.fleet.subscription.folder.AbandonedFolders;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What {@code status} and {@code doctor} say about subscriptions. None of it changes their exit status. */
@NullMarked
record SubscriptionHealth(List<SubscriptionStatus> statuses) {
    static final String ABOUT = "subscribe";

    /** Asks the running agent. Without one there is nothing to say. */
    static SubscriptionHealth of(AgentClient client) {
        try {
            Optional<AgentService> agent = client.ofThisRelease();
            return new SubscriptionHealth(
                    agent.isEmpty() ? List.of() : agent.get().subscriptions().list());
        } catch (AgentException | IOException e) {
            return new SubscriptionHealth(List.of()); // it has just ended
        }
    }

    /** The subscriptions that have failed or are unhealthy, or that wait although they know their version. */
    List<Finding> obstacles() {
        return statuses.stream()
                .filter(SubscriptionHealth::isStuck)
                .map(status -> Finding.caution(
                        ABOUT, headline(status), reason(status).text(), Advice.ofCommand("subscriptions")))
                .toList();
    }

    /** The obstacles, each as one warning. */
    List<Advice> warnings(Output output) {
        return statuses.stream()
                .filter(SubscriptionHealth::isStuck)
                .map(status -> Advice.of(headline(status) + ": ").and(ReasonLines.excerpt(reason(status), output)))
                .toList();
    }

    private static boolean isStuck(SubscriptionStatus status) {
        if (isUnhealthy(status)) return true;
        State state = status.progress().state();
        return status.progress().reason() != null
                && (state == State.FAILED
                        || state == State.ARCHIVED
                        || (state == State.WAITING && status.wantedVersion() != null));
    }

    /** A failed update has the more recent reason. */
    private static boolean isUnhealthy(SubscriptionStatus status) {
        return status.trouble().isPresent() && status.progress().state() != State.FAILED;
    }

    private static Advice reason(SubscriptionStatus status) {
        return status.trouble()
                .filter(_ -> isUnhealthy(status))
                .map(Health::reason)
                .map(Advice::of)
                .orElse(status.progress().explanation());
    }

    private static String headline(SubscriptionStatus status) {
        if (isUnhealthy(status)) return "the server of " + status.artifact() + " is unhealthy";
        return "the subscription to " + status.artifact()
                + switch (status.progress().state()) {
                    case FAILED -> " has failed";
                    case ARCHIVED -> " needs attention";
                    default -> " is waiting";
                };
    }

    static Finding unserved(BucketPath prefix, List<String> artifacts) {
        return Finding.caution(
                ABOUT,
                prefix + " has artifacts that this archive does not serve: " + String.join(", ", artifacts),
                "this machine is not a reader, or the tracker no longer has the artifact or its tag",
                Advice.of("ask the owner to run ")
                        .commandForOthers("readers NAME add MACHINE")
                        .and("; if the artifact was removed, import it from the bucket or delete it there"));
    }

    /** The folders that can take no further version, and those that are abandoned. */
    static List<Finding> ofFolders(AgentSettings settings, List<Subscription> subscriptions) {
        Stream<Finding> full = subscriptions.stream()
                .filter(one -> one.bucket().isEmpty() && isFull(settings.room(), Path.of(one.folder())))
                .map(one -> Finding.caution(
                        ABOUT,
                        one.folder() + " has no room beyond reserved-space",
                        "the next download there will fail",
                        "free some space, or lower that setting"));
        Stream<Finding> abandoned = AbandonedFolders.find(settings.folders(), subscriptions).stream()
                .map(one -> Finding.caution(
                        ABOUT, one.describe(), "its files are no longer updated", Advice.ofCommand("subscriptions")));
        return Stream.concat(full, abandoned).toList();
    }

    private static boolean isFull(DiskRoom room, Path folder) {
        try {
            return !room.admits(folder, 1);
        } catch (IOException e) {
            return false; // the subscription reports a missing disk
        }
    }

    /** The old versions that stay until the user deletes them. */
    List<Finding> leftovers() {
        return statuses.stream()
                .flatMap(status -> status.leftovers().stream())
                .filter(left -> !left.inUse())
                .map(left -> Finding.caution(
                        ABOUT,
                        left.folder() + " is left over, with " + Sizes.of(left.bytes()),
                        left.reason(),
                        "save what you need from it, and delete it"))
                .toList();
    }
}
