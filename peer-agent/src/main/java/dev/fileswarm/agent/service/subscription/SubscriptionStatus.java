package dev.fileswarm.agent.service.subscription;

import dev.fileswarm.protocol.rollout.Health;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How one artifact of a subscription stands.
 *
 * @param configured whether the subscription comes from {@code config.toml}
 * @param artifact with its owner and tag; the subscription's own pattern while a wildcard covers nothing
 * @param folder the folder that holds {@code current}
 * @param liveVersion what {@code current} points to; null for nothing
 * @param settledVersion where this agent's last switch has ended, which does not change while a hook runs; null for nowhere
 * @param wantedVersion what the tag points to; null while that is unknown
 * @param readyVersion the last good version, if the machine is ready with it until its turn in the rollout; otherwise null
 * @param leftovers old versions that retention has not removed
 * @param hidden stored subscriptions that are not followed, because this one conflicts with them
 * @param archivedVersions what an archive has whole, newest first
 * @param attachments the programs that are attached to the folder
 * @param serving null while no check or server is active
 */
@NullMarked
public record SubscriptionStatus(
        Subscription subscription,
        boolean configured,
        String artifact,
        String folder,
        @Nullable Long liveVersion,
        @Nullable Long settledVersion,
        @Nullable Long wantedVersion,
        @Nullable Long readyVersion,
        SubscriberProgress progress,
        List<Leftover> leftovers,
        List<Subscription> hidden,
        List<Long> archivedVersions,
        List<Attachment> attachments,
        @Nullable Serving serving) {

    /**
     * How the machine's servers are.
     *
     * @param isReady whether the subscription's own server takes requests
     */
    public record Serving(Health health, boolean isReady) {}

    /**
     * The folder of a version beyond those that the subscription keeps.
     *
     * @param bytes the sum of its files' sizes
     * @param inUse whether it is spared for a process, and is removed when that ends
     */
    public record Leftover(String folder, long bytes, boolean inUse, String reason) {}

    public SubscriptionStatus {
        leftovers = List.copyOf(leftovers);
        hidden = List.copyOf(hidden);
        archivedVersions = List.copyOf(archivedVersions);
        attachments = List.copyOf(attachments);
    }

    public Optional<Health> health() {
        return Optional.ofNullable(serving).map(Serving::health);
    }

    /** The health, if it is unhealthy. */
    public Optional<Health> trouble() {
        return health().filter(health -> health.is(Health.Status.UNHEALTHY));
    }
}
