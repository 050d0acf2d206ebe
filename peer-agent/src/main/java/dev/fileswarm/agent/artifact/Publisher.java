package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.PublishedVersion;
import dev.fileswarm.agent.time.Clock;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.SignedTag;
import dev.fileswarm.agent.tracker.SignedVersion;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/** Numbers, signs and publishes this peer's versions. Thread-safe. */
final class Publisher {
    /** Every conflict means that another publish succeeded, so this many concurrent publishers all finish. */
    private static final int MAX_ATTEMPTS = 10;

    private final ArtifactClient tracker;
    private final PeerName self;
    private final Signer signer;
    private final Signatures signatures;
    private final VersionHistory history;
    private final Clock clock;

    /** The fields of a version that the caller chooses. */
    record Draft(
            ArtifactName name,
            String tree,
            ContentId body,
            long size,
            long files,
            String message,
            Map<String, String> attributes) {}

    Publisher(
            ArtifactClient tracker,
            PeerName self,
            Signer signer,
            Signatures signatures,
            VersionHistory history,
            Clock clock) {
        this.tracker = tracker;
        this.self = self;
        this.signer = signer;
        this.signatures = signatures;
        this.history = history;
        this.clock = clock;
    }

    /**
     * One at a time: two calls could otherwise sign the same version in the same millisecond. The tracker would take the
     * second for a repeat, and this peer would record a tag counter that the tracker never stored.
     */
    synchronized PublishedVersion publish(Draft draft) throws TrackerException {
        for (int attempt = 1; ; attempt++) {
            try {
                return attempt(draft);
            } catch (TrackerProblemException e) {
                if (!e.is(ProblemCode.VERSION_CONFLICT) || attempt == MAX_ATTEMPTS) throw e;
            }
        }
    }

    private PublishedVersion attempt(Draft draft) throws TrackerException {
        // The local history counts too: a tracker restored from a backup has forgotten the newest numbers.
        Optional<VersionHistory.Entry> known = history.find(self, signer.key(), draft.name(), Reference.Tag.LATEST);
        long knownNumber = known.map(entry -> entry.version().number()).orElse(0L);
        long knownCounter = known.map(VersionHistory.Entry::counter).orElse(0L);

        // The sequence is read first, so that a publish of the same tree is either seen below or causes a conflict.
        ArtifactClient.Sequence sequence = tracker.sequence(self, draft.name());
        Optional<SignedTag> unchanged = latest(draft.name())
                .filter(tag ->
                        tag.counter() >= knownCounter && tag.version().tree().equals(draft.tree()));
        if (unchanged.isPresent()) {
            history.record(unchanged.get());
            return new PublishedVersion(ArtifactVersion.of(unchanged.get().version()), false);
        }

        SignedTag tag = sign(
                draft,
                Math.max(sequence.lastNumber(), knownNumber) + 1,
                Math.max(sequence.lastCounter(), knownCounter) + 1);
        tracker.publish(tag);
        history.record(tag);
        return new PublishedVersion(ArtifactVersion.of(tag.version()).withoutCopyCount(), true);
    }

    /** The tracker's {@code latest}, if there is one and this peer has signed it. */
    private Optional<SignedTag> latest(ArtifactName name) throws TrackerException {
        try {
            return Optional.of(tracker.tag(self, name, Reference.Tag.LATEST))
                    .filter(tag -> tag.name().equals(Reference.Tag.LATEST.name())
                            && tag.version().owner().equals(self)
                            && tag.version().ownerKey().equals(signer.key())
                            && tag.version().name().equals(name)
                            && signatures.isValid(tag, signer.key()));
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.ARTIFACT_NOT_FOUND) || e.is(ProblemCode.TAG_NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    private SignedTag sign(Draft draft, long number, long minimumCounter) {
        Instant now = clock.now().truncatedTo(ChronoUnit.MILLIS);
        SignedVersion version = new SignedVersion(
                self,
                signer.key(),
                draft.name(),
                number,
                draft.tree(),
                draft.body(),
                draft.size(),
                draft.files(),
                now,
                draft.message(),
                draft.attributes(),
                "",
                0);
        long counter = history.reserveCounter(draft.name(), Math.max(minimumCounter, now.toEpochMilli()));
        return signatures.sign(
                new SignedTag(Reference.Tag.LATEST.name(), counter, Map.of(), "", signatures.sign(version, signer)),
                signer);
    }
}
