package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * Numbers, signs and publishes changes. The tracker takes a change only on its parent, so nothing has to be read first: the usual change
 * costs one request, whatever the size of the folder. Not thread-safe, for the same reason as {@link Publisher}.
 */
record ChangePublisher(TrackerClient tracker, Signatures signatures, VersionHistory history) {
    private static final int MAX_ATTEMPTS = 10;

    /** Returns empty if the tag has left the change's parent. */
    Optional<PublishedVersion> publish(WriteAccess artifact, ChangeDraft draft, PublishListener listener)
            throws IOException {
        byte[] change = ChangeFormat.encode(draft.change());
        ChainPosition position = draft.change().position();
        Reference.Tag tag = new Reference.Tag(position.tag());
        ArtifactClient.Sequence used =
                new ArtifactClient.Sequence(position.parent().number(), 0, null);
        for (int attempt = 1; ; attempt++) {
            SignedTag move = sign(artifact, tag, draft, ChangeFormat.idOf(change), used);
            ArtifactVersion version = ArtifactVersion.of(move.version()).withoutCopyCount();
            listener.sending(version);
            try {
                tracker.artifacts().publish(move, change);
                history.record(move);
                return Optional.of(new PublishedVersion(version, true, true, move.counter(), null));
            } catch (TrackerProblemException e) {
                if (e.unknownEffect().isPresent()) throw e;
                listener.refused();
                if (!e.is(ProblemCode.VERSION_CONFLICT) || attempt == MAX_ATTEMPTS) throw e;
            }
            // Another tag may have taken the number or the counter.
            used = tracker.artifacts().sequence(artifact.owner(), artifact.name());
            SignedVersion current = tracker.artifacts()
                    .tag(artifact.owner(), artifact.name(), tag)
                    .version();
            if (!new ChainPosition.Parent(current.number(), current.tree()).equals(position.parent()))
                return Optional.empty();
        }
    }

    private SignedTag sign(
            WriteAccess artifact, Reference.Tag tag, ChangeDraft draft, TreeId id, ArtifactClient.Sequence used) {
        long knownCounter = history.find(artifact.owner(), artifact.ownerKey(), artifact.name(), tag)
                .map(VersionHistory.Entry::counter)
                .orElse(0L);
        Instant now = tracker.clock().now().truncatedTo(ChronoUnit.MILLIS);
        SignedVersion version = new VersionDraft(
                        id,
                        id.standInForBody(draft.size()),
                        draft.size(),
                        draft.files(),
                        draft.message(),
                        draft.attributes())
                .numberedAfter(used.lastNumber(), artifact, history, now);
        long counter = history.reserveCounter(
                artifact.owner(),
                artifact.name(),
                Math.max(Math.max(used.highestCounter(), knownCounter) + 1, now.toEpochMilli()));
        return signatures.sign(
                new SignedTag(
                        tag.name(),
                        counter,
                        artifact.attributed(Map.of()),
                        "",
                        signatures.sign(version, artifact.key())),
                artifact.key());
    }
}
