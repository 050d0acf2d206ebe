package dev.fileswarm.agent.sharing.artifact;

import dev.fileswarm.agent.base.model.ArtifactName;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.service.OldVersion;
import dev.fileswarm.agent.tracker.Page;
import dev.fileswarm.agent.tracker.SignedTag;
import dev.fileswarm.agent.tracker.SignedVersion;
import dev.fileswarm.agent.tracker.Subscriber;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds an artifact's old versions, and which of them are still needed. Checks no signature, so that any version can go. Thread-safe. */
final class OldVersions {
    private final TrackerClient tracker;

    OldVersions(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** All versions but the {@code keep} newest, newest first. */
    List<OldVersion> of(PeerName owner, ArtifactName name, int keep) throws TrackerException {
        List<SignedVersion> versions =
                Page.all(after -> tracker.artifacts().versions(owner, name, after, Page.MAX_LIMIT));
        List<SignedTag> tags = tracker.artifacts().tags(owner, name);
        Map<Long, String> needs = new HashMap<>();
        tags.forEach(tag -> needs.putIfAbsent(tag.version().number(), "tagged " + tag.name()));
        for (SignedTag tag : tags) addNeedsOf(tag, needs);
        return versions.stream()
                .skip(keep)
                .map(version -> new OldVersion(
                        new Reference(owner, name, new Reference.Version(version.number())).toString(),
                        version.number(),
                        version.size(),
                        needs.get(version.number())))
                .toList();
    }

    private void addNeedsOf(SignedTag move, Map<Long, String> needs) throws TrackerException {
        PeerName owner = move.version().owner();
        ArtifactName name = move.version().name();
        Reference.Tag tag = new Reference.Tag(move.name());
        for (Subscriber subscriber : tracker.rollouts().subscribers(owner, name, tag)) {
            if (subscriber.liveVersion() != null)
                needs.putIfAbsent(subscriber.liveVersion(), "live on " + subscriber.peer());
        }
        String wayBack = "rollback target of " + tag;
        tracker.rollouts().history(owner, name, tag).waysBack().forEach(number -> needs.putIfAbsent(number, wayBack));
    }
}
