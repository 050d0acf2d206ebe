package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.peer.transfer.ActiveUpload;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Finds an artifact's old versions, and which of them are still needed. Checks no signature, so that any version can go. Not thread-safe. */
public final class OldVersions {
    private static final Set<State> ARCHIVING_STATES = Set.of(State.WAITING, State.DOWNLOADING);

    private final TrackerClient tracker;
    private final PeerName owner;
    private final ArtifactName name;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final Map<Long, String> needs = new HashMap<>();

    private OldVersions(TrackerClient tracker, PeerName owner, ArtifactName name) {
        this.tracker = tracker;
        this.owner = owner;
        this.name = name;
    }

    /** The candidates that are not among the {@code keep} newest versions, newest first. The tracker prunes changes by itself. */
    public static List<OldVersion> find(
            TrackerClient tracker,
            PeerName owner,
            ArtifactName name,
            int keep,
            Predicate<SignedVersion> candidates,
            List<ActiveUpload> uploads)
            throws TrackerException {
        List<SignedVersion> versions =
                Page.all(after -> tracker.artifacts().versions(owner, name, after, Page.MAX_LIMIT));
        List<SignedVersion> old = versions.stream()
                .skip(keep)
                .filter(version -> !version.tree().isChange())
                .filter(candidates)
                .toList();
        return old.isEmpty() ? List.of() : new OldVersions(tracker, owner, name).judge(old, uploads);
    }

    private List<OldVersion> judge(List<SignedVersion> versions, List<ActiveUpload> uploads) throws TrackerException {
        List<SignedTag> tags = tracker.artifacts().tags(owner, name);
        tags.forEach(tag -> needs.putIfAbsent(tag.version().number(), "tagged " + tag.name()));
        for (SignedTag tag : tags) addNeedsOf(new Reference.Tag(tag.name()));
        tracker.rollouts().archives(owner, name).stream()
                .filter(Archive::online)
                .forEach(this::addNeedsOf);
        RunningFetches fetches = new RunningFetches(tracker, subscribers, uploads);
        for (SignedVersion version : versions) {
            if (!needs.containsKey(version.number()))
                fetches.fetcherOf(version).ifPresent(peer -> addFetch(version.number(), peer.toString()));
        }
        return versions.stream()
                .map(version -> new OldVersion(
                        new Reference(owner, name, new Reference.Version(version.number())),
                        version.number(),
                        version.size(),
                        needs.get(version.number())))
                .toList();
    }

    private void addNeedsOf(Reference.Tag tag) throws TrackerException {
        for (Subscriber subscriber : tracker.rollouts().subscribers(owner, name, tag)) {
            subscribers.add(subscriber);
            if (subscriber.liveVersion() != null)
                needs.putIfAbsent(subscriber.liveVersion(), "live on " + subscriber.peer());
        }
        String wayBack = "rollback target of " + tag;
        tracker.rollouts().history(owner, name, tag).waysBack().forEach(number -> needs.putIfAbsent(number, wayBack));
    }

    private void addNeedsOf(Archive archive) {
        for (Archive.Version version : archive.versions()) {
            if (ARCHIVING_STATES.contains(version.state())) addFetch(version.number(), archive.peer());
        }
    }

    private void addFetch(long number, String machine) {
        needs.putIfAbsent(number, "being fetched by " + machine);
    }
}
