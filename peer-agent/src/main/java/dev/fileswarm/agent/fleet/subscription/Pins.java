package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.artifact.VersionProof;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.folder.VersionMetadata;
import dev.fileswarm.agent.fleet.subscription.follow.Follower;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.presence.TrackerLoop;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Gives the followers of pinned subscriptions their goals, as {@link TrackerSync} does for tags. Thread-safe. */
final class Pins {
    /** The tracker sends no event when a pinned version appears. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);

    private final Artifacts artifacts;
    private final Followers followers;
    private final TrackerLoop loop =
            new TrackerLoop("find pinned versions", RETRY_INTERVAL, new Semaphore(0), this::assignAll);

    /** A version never changes, so each follower gets one goal. */
    private final Set<Follower> assigned = ConcurrentHashMap.newKeySet();

    private volatile Map<Subscription, Advice> problems = Map.of();

    Pins(Artifacts artifacts, Followers followers) {
        this.artifacts = artifacts;
        this.followers = followers;
    }

    TrackerLoop loop() {
        return loop;
    }

    Advice whyUnassigned(Subscription pin) {
        return problems.getOrDefault(pin, Advice.of("looking for the version"));
    }

    /** Returns the verified version of a pin. Needs the tracker only if the folder does not keep that version. */
    ArtifactVersion require(Subscription pin) throws AgentException, IOException {
        Optional<ArtifactVersion> kept = findKept(pin);
        if (kept.isPresent()) return kept.get();
        ArtifactVersion version = resolve(pin);
        if (artifacts.grants().mayRead(version.scope())) return version.withoutCopyCount();
        throw ErrorCode.NOT_PERMITTED.exception(
                "this machine is not a reader of " + version.artifact(), "ask " + version.owner() + " to add it");
    }

    private ArtifactVersion resolve(Subscription pin) throws AgentException, IOException {
        try {
            return artifacts.lookup().resolve(Reference.parse(pin.reference())).version();
        } catch (AgentException e) {
            if (!e.code().equals(ProblemCode.VERSION_NOT_FOUND)) throw e;
            artifacts
                    .lookup()
                    .pinOwner(pin.pattern().owner()); // a new home needs the key to verify the folder's record
            return findKept(pin).orElseThrow(() -> e);
        }
    }

    /** The home's history also covers a folder without signed records, and the folder's record a version that has been removed. */
    private Optional<ArtifactVersion> findKept(Subscription pin) throws AgentException, IOException {
        Reference reference = Reference.parse(pin.reference());
        long number = ((Reference.Version) reference.selector()).number();
        Optional<FolderRecord.Version> kept = SubscribedFolder.read(pin.folderPath())
                .flatMap(state -> state.find(number))
                .filter(version -> version.condition() == FolderRecord.Condition.COMPLETE);
        if (kept.isEmpty()) return Optional.empty();
        return Optional.ofNullable(artifacts
                        .lookup()
                        .lastVerified(pin.pattern().owner(), reference.name(), TagReading.NEWEST)
                        .get(reference.selector()))
                .or(() -> VersionMetadata.of(pin.folderPath(), number)
                        .verifiedRecord(reference, artifacts.proofs())
                        .map(VersionProof::described))
                .filter(version -> version.tree().equals(kept.get().tree()))
                .filter(version -> artifacts.grants().mayRead(version.scope()));
    }

    void assign(Subscription pin, ArtifactVersion version) {
        for (Follower follower : followers.all(Follower.class)) {
            if (!follower.subscription().equals(pin)) continue;
            follower.assign(Goal.pinned(version));
            assigned.add(follower);
        }
    }

    /** Kept versions come first, since the others may wait for the tracker. */
    private void assignAll() {
        assigned.retainAll(followers.all(Follower.class));
        Map<Subscription, Advice> found = new HashMap<>();
        for (boolean onlyKept : List.of(true, false)) {
            for (Follower follower : followers.all(Follower.class)) {
                Subscription pin = follower.subscription();
                if (!pin.pinsVersion() || assigned.contains(follower)) continue;
                try {
                    if (onlyKept) findKept(pin).ifPresent(version -> assign(pin, version));
                    else assign(pin, require(pin));
                } catch (AgentException | IOException e) {
                    found.put(pin, Reasons.of(e));
                }
            }
        }
        problems = found;
    }
}
