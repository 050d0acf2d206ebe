package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.PublishedVersion;
import dev.fileswarm.agent.service.TagChange;
import dev.fileswarm.agent.service.TreeRequest;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Numbers, signs and publishes this peer's versions and tag moves.
 *
 * <p>Not thread-safe: two calls could sign the same version in the same millisecond. The tracker would take the second for
 * a repeat, and this peer would record a tag counter that the tracker never stored.
 */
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
            Reference.Tag tag,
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

    PublishedVersion publish(Draft draft) throws TrackerException {
        return retryingConflicts(() -> {
            // The sequence is read first, so that a publish of the same tree is either seen below or causes a conflict.
            ArtifactClient.Sequence sequence = tracker.sequence(self, draft.name());
            List<SignedTag> tags = tags(draft.name());
            Optional<SignedVersion> existing = withSameTree(draft, tags);
            if (existing.isEmpty()) return create(draft, sequence);
            TagChange change = point(draft.tag(), existing.get(), tags, sequence);
            return new PublishedVersion(change.version(), false, change.moved());
        });
    }

    /** Points a tag at one of this peer's versions, which the caller has verified. */
    TagChange tag(SignedVersion version, Reference.Tag tag) throws TrackerException {
        return retryingConflicts(() -> {
            ArtifactClient.Sequence sequence = tracker.sequence(self, version.name());
            return point(tag, version, tags(version.name()), sequence);
        });
    }

    private PublishedVersion create(Draft draft, ArtifactClient.Sequence sequence) throws TrackerException {
        // The local history counts too: a tracker restored from a backup has forgotten the newest numbers.
        long number = Math.max(sequence.lastNumber(), history.highestNumber(self, signer.key(), draft.name())) + 1;
        SignedTag move = signMove(draft.tag(), signVersion(draft, number), sequence);
        tracker.publish(move);
        history.record(move);
        return new PublishedVersion(ArtifactVersion.of(move.version()).withoutCopyCount(), true, true);
    }

    private TagChange point(
            Reference.Tag tag, SignedVersion version, List<SignedTag> tags, ArtifactClient.Sequence sequence)
            throws TrackerException {
        Optional<SignedTag> current = find(tag, tags).filter(move -> signatures.isValid(move, signer.key()));
        Long previous = current.map(move -> move.version().number()).orElse(null);
        Optional<SignedTag> unchanged =
                current.filter(move -> move.version().number() == version.number() && !isOutdated(move));
        SignedTag move = unchanged.orElseGet(() -> signMove(tag, version, sequence));
        if (unchanged.isEmpty()) tracker.moveTag(move);
        history.record(move);
        return new TagChange(ArtifactVersion.of(version), previous, unchanged.isEmpty());
    }

    /** The version that a push reuses: the tag's own, else the newest, else another tagged one. */
    private Optional<SignedVersion> withSameTree(Draft draft, List<SignedTag> tags) throws TrackerException {
        List<SignedVersion> candidates = new ArrayList<>();
        find(draft.tag(), tags).ifPresent(move -> candidates.add(move.version()));
        candidates.addAll(
                orNone(() -> tracker.versions(self, draft.name(), null, 1).items()));
        tags.forEach(move -> candidates.add(move.version()));
        return candidates.stream()
                .filter(version -> version.tree().equals(draft.tree())
                        && hasAttributesOf(draft, version)
                        && isOwn(version, draft.name())
                        && signatures.isValid(version, signer.key()))
                .findFirst();
    }

    /** The cut list is only a hint for updates, so it does not tell versions apart. */
    private static boolean hasAttributesOf(Draft draft, SignedVersion version) {
        return draft.attributes().entrySet().stream()
                .filter(attribute -> !attribute.getKey().equals(TreeRequest.CUTS_ATTRIBUTE))
                .allMatch(version.attributes().entrySet()::contains);
    }

    /** The artifact's tags, with their signatures unchecked. */
    private List<SignedTag> tags(ArtifactName name) throws TrackerException {
        return orNone(() -> tracker.tags(self, name)).stream()
                .filter(move -> isOwn(move.version(), name))
                .toList();
    }

    private static Optional<SignedTag> find(Reference.Tag tag, List<SignedTag> tags) {
        return tags.stream().filter(move -> move.name().equals(tag.name())).findFirst();
    }

    private boolean isOwn(SignedVersion version, ArtifactName name) {
        return version.owner().equals(self)
                && version.ownerKey().equals(signer.key())
                && version.name().equals(name);
    }

    /** Other machines may refuse such a move, so it is signed again even if its version is the wanted one. */
    private boolean isOutdated(SignedTag move) {
        return history.find(self, signer.key(), move.version().name(), new Reference.Tag(move.name()))
                .filter(known -> known.supersedes(move.counter()))
                .isPresent();
    }

    private SignedTag signMove(Reference.Tag tag, SignedVersion version, ArtifactClient.Sequence sequence) {
        long known = history.find(self, signer.key(), version.name(), tag)
                .map(VersionHistory.Entry::counter)
                .orElse(0L);
        long minimum = Math.max(
                Math.max(sequence.lastCounter(), known) + 1, clock.now().toEpochMilli());
        long counter = history.reserveCounter(version.name(), minimum);
        return signatures.sign(new SignedTag(tag.name(), counter, Map.of(), "", version), signer);
    }

    private SignedVersion signVersion(Draft draft, long number) {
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
        return signatures.sign(version, signer);
    }

    private static <T> T retryingConflicts(Request<T> request) throws TrackerException {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.send();
            } catch (TrackerProblemException e) {
                if (!e.is(ProblemCode.VERSION_CONFLICT) || attempt == MAX_ATTEMPTS) throw e;
            }
        }
    }

    /** Returns an empty list for an artifact that does not exist yet. */
    private static <T> List<T> orNone(Request<List<T>> request) throws TrackerException {
        try {
            return request.send();
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.ARTIFACT_NOT_FOUND)) return List.of();
            throw e;
        }
    }

    @FunctionalInterface
    private interface Request<T> {
        T send() throws TrackerException;
    }
}
