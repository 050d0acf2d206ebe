package dev.fileswarm.agent.fleet.rollout;

import dev.fileswarm.agent.service.RolloutsService;
import dev.fileswarm.agent.service.RolloutsService.WatchListener;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.SourceProblem;
import dev.fileswarm.agent.service.rollout.WatchRequest;
import dev.fileswarm.agent.service.rollout.WatchResult;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Watches rollouts, and finds what helps to explain one. Thread-safe if its tracker is. */
public final class Rollouts implements RolloutsService {
    private final Tracker tracker;
    private final Source source;
    private final RolloutWatches watches;
    private final LongSupplier nanos;

    @FunctionalInterface
    public interface Call<T> {
        T make(TrackerClient tracker) throws TrackerException;
    }

    /** Makes calls to the tracker, and signs in where that is needed. */
    @FunctionalInterface
    public interface Tracker {
        <T> T read(Call<T> call) throws IOException;
    }

    /** This machine as a source of versions. */
    @FunctionalInterface
    public interface Source {
        /** Empty if this machine serves the version, or is not meant to. */
        Optional<SourceProblem> problemWith(Reference version);

        /** What this machine has sent to others so far. */
        default long uploadedBytes() {
            return 0;
        }
    }

    public Rollouts(Tracker tracker, Source source, RolloutWatches watches) {
        this(tracker, source, watches, System::nanoTime);
    }

    Rollouts(Tracker tracker, Source source, RolloutWatches watches, LongSupplier nanos) {
        this.watches = watches;
        this.nanos = nanos;
        this.tracker = tracker;
        this.source = source;
    }

    @Override
    public WatchResult watch(WatchRequest request, WatchListener listener)
            throws AgentException, IOException, InterruptedException {
        Reference tag = Reference.parse(request.tag());
        try (RolloutWatches.Handle events = watches.watch(Objects.requireNonNull(tag.owner()), tag.name())) {
            Poller poller =
                    new Poller(tracker, events, listener::note, request.limit().start(nanos));
            return new Watch(this, poller, source, request, listener, nanos).run();
        } catch (TrackerException e) {
            if (Thread.interrupted()) throw (InterruptedException) new InterruptedException().initCause(e);
            throw TrackerProblems.of(e);
        }
    }

    /** The version to recommend after a failure; null if there is none, or if the tracker cannot tell now. */
    public @Nullable Long rollbackTarget(RolloutSnapshot snapshot) throws IOException {
        Rollout rollout = snapshot.rollout();
        try {
            Reference.Tag tag = new Reference.Tag(rollout.tag());
            TagHistory history =
                    tracker.read(client -> client.rollouts().history(rollout.owner(), rollout.name(), tag));
            if (history.rollbackTargets().isEmpty() || isBehindItsSubscribers(snapshot)) return null;
            return history.rollbackTargets().getFirst().number();
        } catch (TrackerException e) {
            return null;
        }
    }

    /** After a restore from a backup, the subscribers may run a version that the tracker has lost. A rollback would downgrade them. */
    public boolean isBehindItsSubscribers(RolloutSnapshot snapshot) throws IOException {
        Rollout rollout = snapshot.rollout();
        long newest =
                tracker
                        .read(client -> client.artifacts().versions(rollout.owner(), rollout.name(), null, 1))
                        .items()
                        .stream()
                        .mapToLong(SignedVersion::number)
                        .max()
                        .orElse(0);
        return snapshot.in(RolloutSnapshot.Standing.FAILED).stream()
                .anyMatch(subscriber -> subscriber.liveVersion() != null && subscriber.liveVersion() > newest);
    }

    /** Whether the holders of a tag's version may still be reconnecting to the tracker; false if it cannot tell now. */
    public boolean isRecovering(PeerName owner, ArtifactName name, Reference.Tag tag) throws IOException {
        try {
            return tracker.read(client -> client.rollouts().rollout(owner, name, tag))
                    .recovering();
        } catch (TrackerException e) {
            return false;
        }
    }

    /** Whether the tag's subscribers run versions, and none reports health; false if the tracker cannot tell now. */
    public boolean isUnchecked(PeerName owner, ArtifactName name, Reference.Tag tag) throws IOException {
        try {
            List<Subscriber> all = tracker.read(client -> client.rollouts().subscribers(owner, name, tag));
            return all.stream().anyMatch(one -> one.liveVersion() != null)
                    && all.stream().allMatch(one -> one.health() == null);
        } catch (TrackerException e) {
            return false;
        }
    }

    /** The rollouts of the artifact's other tags that have subscribers; empty if the tracker cannot tell now. */
    public List<Rollout> otherTags(Reference tag) throws IOException {
        try {
            return tracker
                    .read(client -> client.rollouts().list(tag.owner(), tag.name(), null, Page.MAX_LIMIT))
                    .items()
                    .stream()
                    .filter(rollout ->
                            rollout.subscribers() > 0 && !new Reference.Tag(rollout.tag()).equals(tag.selector()))
                    .toList();
        } catch (TrackerException e) {
            return List.of();
        }
    }
}
