package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.artifact.Phases.Phase;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Numbers, signs and publishes versions and tag moves, as their artifact's owner or writer.
 *
 * <p>Not thread-safe: two calls could sign the same version in the same millisecond. The tracker would take the second for
 * a repeat, and this peer would record a tag counter that the tracker never stored.
 */
final class Publisher {
    /** Every conflict means that another publish succeeded, so this many concurrent publishers all finish. */
    private static final int MAX_ATTEMPTS = 10;

    private final ArtifactClient tracker;
    private final Phases phases;
    private final GoodVersions goodVersions;
    private final Signatures signatures;
    private final Supplier<Verifier> verifiers;
    private final VersionHistory history;
    private final Clock clock;

    /**
     * A wanted move.
     *
     * @param strategy null to leave a rollout of the same version as it is, and to use no strategy for another version
     * @param ahead the tag's history, if the caller has just read it
     */
    record Move(
            Reference.Tag tag, @Nullable Strategy strategy, boolean isRollback, GoodVersions.@Nullable Ahead ahead) {
        Move(Reference.Tag tag, @Nullable Strategy strategy) {
            this(tag, strategy, /* isRollback= */ false, null);
        }

        static Move back(Reference.Tag tag, Strategy strategy) {
            return new Move(tag, strategy, /* isRollback= */ true, null);
        }
    }

    Publisher(
            ArtifactClient tracker,
            Phases phases,
            GoodVersions goodVersions,
            Signatures signatures,
            Supplier<Verifier> verifiers,
            VersionHistory history,
            Clock clock) {
        this.tracker = tracker;
        this.phases = phases;
        this.goodVersions = goodVersions;
        this.signatures = signatures;
        this.verifiers = verifiers;
        this.history = history;
        this.clock = clock;
    }

    PublishedVersion publish(WriteAccess artifact, VersionDraft draft, Move move, PublishListener listener)
            throws AgentException, IOException {
        return retryingConflicts(() -> {
            try {
                return new Attempt(artifact, move, listener.isConditional()).publish(draft, listener);
            } catch (TrackerProblemException e) {
                if (e.unknownEffect().isEmpty()) listener.refused();
                throw e;
            }
        });
    }

    /** Points a tag at a version that the caller has verified. */
    TagChange tag(WriteAccess artifact, SignedVersion version, Move move) throws AgentException, IOException {
        return retryingConflicts(() -> new Attempt(artifact, move, /* isConditional= */ false).point(version));
    }

    /** Rolls a move back to a version that the caller has verified. Empty if it is no longer the tag's last move. */
    Optional<TagChange> undo(WriteAccess artifact, SignedTag failed, SignedVersion target)
            throws AgentException, IOException {
        Move back = Move.back(new Reference.Tag(failed.name()), Strategy.NONE.keepingBatchOf(failed.attributes()));
        return retryingConflicts(() -> new Attempt(artifact, back, /* isConditional= */ true).replace(failed, target));
    }

    /** One try, based on one reading of the artifact's state. */
    private final class Attempt {
        private final WriteAccess artifact;
        private final Move wanted;

        /** Whether to sign the lowest free counter instead of the time, so that any move since this reading causes a conflict. */
        private final boolean isConditional;

        private final Verifier verifier = verifiers.get();
        private final ArtifactClient.Sequence sequence;
        private final GoodVersions.Ahead ahead;
        private final Instant now;
        private final long lowestFreeCounter;

        /** With their signatures unchecked. */
        private final List<SignedTag> tags;

        /** The wanted tag's last move, if it is valid. */
        private final Optional<SignedTag> current;

        Attempt(WriteAccess artifact, Move wanted, boolean isConditional) throws AgentException, IOException {
            this.artifact = artifact;
            this.wanted = wanted;
            this.isConditional = isConditional;
            FetchHandle<Instant> time =
                    FetchHandle.start("signing time", _ -> {}, _ -> tracker.signingTime(clock.now()));
            // Read before the tracker is, so that it counts only moves that a restored tracker has lost.
            long knownCounter = known().map(VersionHistory.Entry::counter).orElse(0L);
            // The sequence is read first, so that a publish of the same tree is either seen below or causes a conflict.
            this.sequence = tracker.sequence(artifact.owner(), artifact.name());
            this.ahead = wanted.isRollback() || sequence.lastNumber() == 0
                    ? GoodVersions.Ahead.NONE
                    : Objects.requireNonNullElseGet(
                            wanted.ahead(),
                            () -> goodVersions.readAhead(artifact.owner(), artifact.name(), wanted.tag()));
            this.tags = orNone(() -> tracker.tags(artifact.owner(), artifact.name()));
            this.current = lastValidMove();
            this.now = awaitTime(time).truncatedTo(ChronoUnit.MILLIS);
            this.lowestFreeCounter = Math.max(sequence.lastCounter(), knownCounter) + 1;
        }

        PublishedVersion publish(VersionDraft draft, PublishListener listener) throws AgentException, IOException {
            if (current.isPresent())
                listener.replacing(ArtifactVersion.of(current.get().version()));
            Optional<SignedVersion> existing = reusable(draft);
            if (existing.isPresent()) {
                listener.sending(ArtifactVersion.of(existing.get()));
                TagChange change = point(existing.get());
                return new PublishedVersion(
                        change.version(), false, change.moved(), change.counter(), change.superseded());
            }
            SignedTag move = signMove(signVersion(draft));
            Long superseded = supersededBy(move.version());
            listener.sending(ArtifactVersion.of(move.version()));
            tracker.publish(move);
            history.record(move);
            return new PublishedVersion(
                    ArtifactVersion.of(move.version()).withoutCopyCount(), true, true, move.counter(), superseded);
        }

        TagChange point(SignedVersion version) throws IOException {
            boolean isUnchanged = current.isPresent() && isAsWanted(current.get(), version);
            SignedTag move = isUnchanged ? current.get() : signMove(version);
            Long superseded = supersededBy(version);
            if (!isUnchanged) tracker.moveTag(move);
            history.record(move);
            Long former = current.map(last -> last.version().number()).orElse(null);
            return new TagChange(ArtifactVersion.of(version), former, !isUnchanged, move.counter(), superseded);
        }

        Optional<TagChange> replace(SignedTag expected, SignedVersion version) throws IOException {
            if (current.isEmpty() || current.get().counter() != expected.counter()) return Optional.empty();
            SignedTag move = signMove(version);
            tracker.moveTag(move);
            history.record(move);
            return Optional.of(new TagChange(
                    ArtifactVersion.of(version), expected.version().number(), true, move.counter(), null));
        }

        private @Nullable Long supersededBy(SignedVersion next) throws IOException {
            if (wanted.isRollback() || current.isEmpty()) return null;
            long number = current.get().version().number();
            return number != next.number() && goodVersions.isUnreleased(current.get(), ahead) ? number : null;
        }

        /** Another strategy for the same version needs a new move, unless that version is released to everybody already. */
        private boolean isAsWanted(SignedTag move, SignedVersion version) throws IOException {
            if (move.version().number() != version.number() || isOutdated(move)) return false;
            Strategy strategy = wanted.strategy();
            return strategy == null || strategy.isThatOf(move.attributes()) || phases.of(move) == Phase.RELEASED;
        }

        /** The version that a push reuses: the tag's own, else the newest, else another tagged one.  */
        private Optional<SignedVersion> reusable(VersionDraft draft) throws IOException {
            List<SignedVersion> candidates = new ArrayList<>();
            current.ifPresent(move -> candidates.add(move.version()));
            candidates.addAll(newest());
            tags.forEach(move -> candidates.add(move.version()));
            for (SignedVersion version : candidates) {
                if (draft.matches(version) && isValid(version)) return Optional.of(version);
            }
            return Optional.empty();
        }

        /** Asks the tracker only if no tag points to the last version. */
        private List<SignedVersion> newest() throws IOException {
            for (SignedTag move : tags) {
                if (move.version().number() == sequence.lastNumber()) return List.of(move.version());
            }
            return orNone(() ->
                    tracker.versions(artifact.owner(), artifact.name(), null, 1).items());
        }

        private boolean isValid(SignedVersion version) throws IOException {
            try {
                verifier.verify(artifact.reference(new Reference.Version(version.number())), version);
                return true;
            } catch (AgentException refused) {
                return false;
            }
        }

        private Optional<SignedTag> lastValidMove() throws IOException {
            Optional<SignedTag> last = tags.stream()
                    .filter(move -> move.name().equals(wanted.tag().name()))
                    .findFirst();
            try {
                if (last.isPresent()) verifier.verify(artifact.reference(wanted.tag()), last.get());
                return last;
            } catch (AgentException refused) {
                return Optional.empty();
            }
        }

        /** Other machines may refuse such a move, so it is signed again even if its version is the wanted one. */
        private boolean isOutdated(SignedTag move) {
            return known().filter(known -> known.supersedes(move.counter())).isPresent();
        }

        private Optional<VersionHistory.Entry> known() {
            return history.find(artifact.owner(), artifact.ownerKey(), artifact.name(), wanted.tag());
        }

        private Map<String, String> attributesOfMoveTo(SignedVersion version) throws IOException {
            Strategy strategy = Objects.requireNonNullElse(wanted.strategy(), Strategy.NONE);
            if (wanted.isRollback()) return TagHistory.attributesOfRollback(strategy);
            if (current.isEmpty() || isOutdated(current.get())) return strategy.attributes();
            Optional<Reference.Version> lastGood = goodVersions.previousAfter(current.get(), ahead);
            return TagHistory.attributesOfMove(version.number(), strategy, lastGood.map(Reference.Version::number));
        }

        private SignedTag signMove(SignedVersion version) throws IOException {

            long known = known().map(VersionHistory.Entry::counter).orElse(0L);
            long minimumCounter = isConditional
                    ? lowestFreeCounter
                    : Math.max(Math.max(sequence.highestCounter(), known) + 1, now.toEpochMilli());
            Map<String, String> attributes = attributesOfMoveTo(version);
            long counter = history.reserveCounter(artifact.owner(), artifact.name(), minimumCounter);
            return signatures.sign(
                    new SignedTag(wanted.tag().name(), counter, artifact.attributed(attributes), "", version),
                    artifact.key());
        }

        private SignedVersion signVersion(VersionDraft draft) {
            return signatures.sign(draft.numberedAfter(sequence.lastNumber(), artifact, history, now), artifact.key());
        }
    }

    private static Instant awaitTime(FetchHandle<Instant> time) throws AgentException, IOException {
        try {
            return time.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("asking the tracker for the time");
        }
    }

    private static <T> T retryingConflicts(ArtifactCalls.Operation<T> change) throws AgentException, IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.run();
            } catch (TrackerProblemException e) {
                // After a lost answer, the move may have been made. Signing it again would undo the one that followed
                // it.
                if (e.unknownEffect().isPresent()) throw e;
                if (!e.is(ProblemCode.VERSION_CONFLICT) || attempt == MAX_ATTEMPTS) throw e;
            }
        }
    }

    /** Returns an empty list for an artifact that does not exist yet. */
    private static <T> List<T> orNone(Request<List<T>> request) throws IOException {
        try {
            return request.send();
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.ARTIFACT_NOT_FOUND)) return List.of();
            throw e;
        }
    }

    @FunctionalInterface
    private interface Request<T> {
        T send() throws IOException;
    }
}
