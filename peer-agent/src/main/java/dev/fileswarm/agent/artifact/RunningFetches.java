package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.peer.transfer.ActiveUpload;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.swarm.tree.patch.PatchName;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.offer.Holder;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.State;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds a machine that is still fetching an old version. Not thread-safe.
 *
 * <p>A subscriber reports only on the tag's newest move, even while it finishes a superseded download. But it announces the index of
 * what it downloads. For other machines an index proves nothing, since gateways and partial copies keep theirs.
 *
 * @param uploads this machine's, which also show a download that has not been announced yet
 */
record RunningFetches(TrackerClient tracker, List<Subscriber> subscribers, List<ActiveUpload> uploads) {
    /** The tracker's limit. A version with more holders does not depend on its publisher. */
    private static final int MAX_HOLDERS = 1_000;

    private static final Set<State> UPDATING_STATES = Set.of(State.WAITING, State.DOWNLOADING, State.STAGED);

    Optional<PeerName> fetcherOf(SignedVersion version) throws TrackerException {
        for (ActiveUpload upload : uploads) {
            if (isPartOf(version, upload.content())) return Optional.of(upload.peer());
        }
        Set<PeerName> behind = subscribers.stream()
                .filter(subscriber -> UPDATING_STATES.contains(subscriber.state()))
                .filter(subscriber -> Objects.requireNonNullElse(subscriber.liveVersion(), 0L) < version.number())
                .map(Subscriber::peer)
                .collect(Collectors.toSet());
        if (behind.isEmpty()) return Optional.empty();
        return holdersOf(indexOf(version)).stream()
                .map(Holder::name)
                .filter(behind::contains)
                .findFirst();
    }

    private List<Holder> holdersOf(ContentId content) throws TrackerException {
        try {
            return tracker.holders(content, List.of(), MAX_HOLDERS).holders();
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.CONTENT_NOT_FOUND)) return List.of();
            throw e;
        }
    }

    /** Leaves out the cut list, which many versions may share. */
    private static boolean isPartOf(SignedVersion version, ContentId content) {
        Optional<ContentId> patch = Optional.ofNullable(version.attributes().get(TreeRequest.PATCH_ATTRIBUTE))
                .flatMap(PatchName::parse)
                .map(PatchName::content);
        return content.equals(version.body()) || content.equals(indexOf(version)) || patch.equals(Optional.of(content));
    }

    private static ContentId indexOf(SignedVersion version) {
        return version.tree().content();
    }
}
