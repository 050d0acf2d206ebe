package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.bucket.archive.Buckets;
import dev.fileswarm.agent.fleet.subscription.archive.Archiver;
import dev.fileswarm.agent.fleet.subscription.folder.KnownFolders;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.worker.FolderWorker;
import dev.fileswarm.agent.fleet.subscription.worker.WorkerStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.TagPattern;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the subscriptions that an agent follows, and says why one has no version. Changes none of them. Thread-safe. */
public final class SubscriptionStatuses {
    private static final Logger log = LoggerFactory.getLogger(SubscriptionStatuses.class);

    private final Followers followers;
    private final TrackerSync sync;
    private final Pins pins;
    private final KnownFolders known;
    private final Artifacts artifacts;
    private final Buckets buckets;

    /** For a subscription that may be mistyped, a question that names a similar artifact or tag. */
    private final Map<TagPattern, String> hints = new ConcurrentHashMap<>();

    SubscriptionStatuses(
            Followers followers,
            TrackerSync sync,
            Pins pins,
            KnownFolders known,
            Artifacts artifacts,
            Buckets buckets) {
        this.followers = followers;
        this.sync = sync;
        this.pins = pins;
        this.known = known;
        this.artifacts = artifacts;
        this.buckets = buckets;
    }

    List<SubscriptionStatus> of(SubscriptionList subscriptions) {
        List<FolderWorker> all = followers.all();
        List<SubscriptionStatus> statuses = new ArrayList<>();
        for (Subscription subscription : subscriptions.all()) {
            SubscriberProgress unassigned = SubscriberProgress.waitingBecause(whyUnassigned(subscription));
            List<SubscriptionStatus> own = all.stream()
                    .filter(follower -> follower.subscription().equals(subscription))
                    .map(follower -> statusOf(follower, subscriptions, unassigned))
                    .sorted(Comparator.comparing(SubscriptionStatus::artifact))
                    .toList();
            statuses.addAll(own.isEmpty() ? List.of(subscriptions.emptyStatus(subscription, unassigned)) : own);
        }
        return statuses;
    }

    private SubscriptionStatus statusOf(
            FolderWorker follower, SubscriptionList subscriptions, SubscriberProgress unassigned) {
        WorkerStatus status = follower.status();
        return subscriptions.status(
                follower.subscription(),
                follower.reference().name(),
                follower.settledVersion().orElse(null),
                status.wantedVersion(),
                status.readyVersion(),
                Objects.requireNonNullElseGet(
                        status.progress(),
                        () -> whyWithoutGoal(follower)
                                .map(SubscriberProgress::waiting)
                                .orElse(unassigned)),
                follower.leftovers(),
                follower instanceof Archiver archiver ? archiver.archivedVersions() : List.of(),
                status.attachments(),
                status.serving());
    }

    private Optional<String> whyWithoutGoal(FolderWorker follower) {
        Reference tag = follower.reference();
        if (artifacts.grants().isRevoked(tag)) return Optional.of(Reasons.noLongerReader(tag));
        Subscription subscription = follower.subscription();
        boolean wasAssigned = follower.settledVersion().isPresent()
                && !subscription.pinsVersion()
                && !known.hasLostState(subscription);
        return wasAssigned && sync.problem() == null ? Optional.of(Reasons.noLongerListed(tag)) : Optional.empty();
    }

    private Advice whyUnassigned(Subscription subscription) {
        if (known.hasLostState(subscription)) return Advice.of(Reasons.lostState(subscription));
        if (subscription.pinsVersion()) return pins.whyUnassigned(subscription);
        String hint = hints.get(subscription.pattern());
        return Objects.requireNonNullElse(
                sync.problem(),
                Advice.of(
                        "nothing has been pushed" + (subscription.followedTag().isPresent() ? " to this tag" : "")
                                + (hint == null ? "" : "; " + hint)));
    }

    /**
     * Waits for the tracker's first answer after {@link Subscriptions#start}, and returns why a subscription has no version. Empty if it has one
     * on disk or on its way, and for pins and archives.
     */
    public Optional<Advice> awaitWhyEmpty(Subscription subscription) throws InterruptedException {
        if (subscription.pinsVersion() || subscription.archive()) return Optional.empty();
        sync.awaitFirstRound();
        try {
            if (isEmpty(subscription) && sync.problem() == null) findHint(subscription.pattern());
        } catch (IOException e) {
            log.debug("cannot look for a name like {}: {}", subscription.reference(), e.getMessage());
        }
        return isEmpty(subscription) ? Optional.of(whyUnassigned(subscription)) : Optional.empty();
    }

    private boolean isEmpty(Subscription subscription) {
        return followers.all().stream()
                .filter(worker -> worker.subscription().equals(subscription))
                .allMatch(worker -> worker.status().progress() == null
                        && !Files.exists(worker.path().resolve(SubscribedFolder.CURRENT)));
    }

    /** Asks the tracker for a name like the pattern's, which later statuses suggest. */
    void findHint(TagPattern pattern) throws IOException {
        hints.remove(pattern);
        if (pattern.name() == null) return;
        try {
            artifacts.lookup().resolve(pattern.of(pattern.name()));
        } catch (AgentException e) {
            if (e.advice().kind() == Advice.Kind.CORRECTION)
                hints.put(pattern, e.advice().text());
        }
    }

    /** The artifacts that are stored below an archive's prefix, but that no subscription serves. */
    List<String> unservedIn(BucketPath prefix, SubscriptionList subscriptions)
            throws AgentException, IOException, InterruptedException {
        Set<String> served = of(subscriptions).stream()
                .filter(status -> status.wantedVersion() != null)
                .map(SubscriptionStatus::folder)
                .collect(Collectors.toSet());
        Set<String> unserved = new TreeSet<>();
        for (Subscription subscription : subscriptions.all()) {
            if (subscription.bucket().equals(Optional.of(prefix)))
                unserved.addAll(buckets.storedArtifacts(prefix, subscription.pattern(), served));
        }
        return List.copyOf(unserved);
    }
}
