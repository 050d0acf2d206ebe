package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Publishes versions and moves tags, as the owner or a writer. A reference without an owner means this peer's artifact. Thread-safe. */
public final class TagMoves {
    private final ArtifactCalls calls;
    private final TrackerClient tracker;
    private final PeerName self;
    private final WriteRights rights;
    private final Resolver resolver;
    private final GoodVersions goodVersions;
    private final Publisher publisher;
    private final ChangePublisher changes;

    TagMoves(
            ArtifactCalls calls,
            TrackerClient tracker,
            PeerName self,
            WriteRights rights,
            Resolver resolver,
            GoodVersions goodVersions,
            Publisher publisher,
            ChangePublisher changes) {
        this.calls = calls;
        this.tracker = tracker;
        this.self = self;
        this.rights = rights;
        this.resolver = resolver;
        this.goodVersions = goodVersions;
        this.publisher = publisher;
        this.changes = changes;
    }

    /** The finding that this peer may push to an artifact. The tracker checks that again when it gets a version. */
    public static final class Permit {
        private final WriteAccess access;
        private final GoodVersions.@Nullable Ahead ahead;

        private Permit(WriteAccess access, GoodVersions.@Nullable Ahead ahead) {
            this.access = access;
            this.ahead = ahead;
        }

        /** Spares the publisher a second reading of the tag's moves. */
        public Permit with(EarlierMoves moves) {
            return new Permit(access, moves.ahead);
        }

        /** The name that this peer signs with. */
        public PeerName signer() {
            return access.signer();
        }
    }

    /** Fails unless this peer may push to the target with its strategy, before a push reads a large folder. */
    public Permit requireWritable(PushTarget target) throws AgentException, IOException {
        Reference reference = calls.withOwner(target.reference());
        return new Permit(calls.explaining(reference, () -> access(reference, target.tag(), target.strategy())), null);
    }

    /** A tag's moves, which are being read in the background. */
    public static final class EarlierMoves {
        private final GoodVersions.Ahead ahead;

        private EarlierMoves(GoodVersions.Ahead ahead) {
            this.ahead = ahead;
        }
    }

    public EarlierMoves startReading(PushTarget target) {
        Reference reference = calls.withOwner(target.reference());
        return new EarlierMoves(goodVersions.readAhead(calls.ownerOf(reference), reference.name(), target.tag()));
    }

    /**
     * Publishes a tree as the next version and moves the target's tag to it. If the newest version or a tagged one has
     * that tree, only the tag moves.
     *
     * @param permit null to look the right up now
     */
    public PublishedVersion publish(
            PushTarget target, @Nullable Permit permit, VersionDraft draft, PublishListener listener)
            throws AgentException, IOException {
        Reference reference = calls.withOwner(target.reference());
        // Pushing the same folder again must not release a rollout that is halted or waits for its canaries.
        Strategy strategy = target.strategy().equals(Strategy.NONE) ? null : target.strategy();
        return calls.change(
                reference,
                () -> publisher.publish(
                        permit == null ? access(reference) : permit.access,
                        draft,
                        new Publisher.Move(
                                target.tag(), strategy, /* isRollback= */ false, permit == null ? null : permit.ahead),
                        listener));
    }

    /** Publishes a change, and moves its tag. Returns empty if the tag has left the change's parent. */
    public Optional<PublishedVersion> publishChange(Permit permit, ChangeDraft draft, PublishListener listener)
            throws AgentException, IOException {
        Reference tag = permit.access.reference(
                new Reference.Tag(draft.change().position().tag()));
        return calls.change(tag, () -> changes.publish(permit.access, draft, listener));
    }

    /**
     * The version that a tag points to.
     *
     * @param isValid false if the signer is not a writer, or if it is restored. An invalid head can still be a parent
     * @param isRestored whether this machine knows a later move, or another version of that number, as after a restore of the tracker
     */
    public record Head(ArtifactVersion version, long counter, boolean isValid, boolean isRestored) {}

    public Head head(PushTarget target) throws AgentException, IOException {
        Reference reference = calls.withOwner(target.reference());
        return verified(
                target,
                calls.explaining(
                        reference,
                        () -> tracker.artifacts().tag(calls.ownerOf(reference), reference.name(), target.tag())));
    }

    /** The same for a move that the tracker has sent by itself. */
    public Head verified(PushTarget target, SignedTag move) throws AgentException, IOException {
        Reference reference = calls.withOwner(target.reference());
        ArtifactVersion version = ArtifactVersion.of(move.version());
        return calls.explaining(reference, () -> {
            try {
                resolver.accept(reference, move);
                return new Head(version, move.counter(), /* isValid= */ true, /* isRestored= */ false);
            } catch (AgentException e) {
                boolean isRestored = e.is(ErrorCode.TAG_REPLAYED) || e.is(ErrorCode.VERSION_CHANGED);
                if (!isRestored && !e.is(ErrorCode.NOT_A_WRITER)) throw e;
                return new Head(version, move.counter(), /* isValid= */ false, isRestored);
            }
        });
    }

    /** Points a tag at the version that a reference names. A tag that already points there is left as it is. */
    public TagChange tag(Reference reference, Reference.Tag tag) throws AgentException, IOException {
        return move(calls.withOwner(reference), new Publisher.Move(tag, null));
    }

    /** Like {@link #tag}, with a strategy. It replaces another strategy for the same version until that is released. */
    public TagChange startRollout(Reference reference, Reference.Tag tag, Strategy strategy)
            throws AgentException, IOException {
        Reference source = calls.withOwner(reference);
        return calls.change(source, () -> {
            requireWritable(new PushTarget(source.owner(), source.name(), tag, strategy));
            return move(source, new Publisher.Move(tag, strategy));
        });
    }

    /** Fails if moving the tag to the reference's version would delete all files or all bytes on its receivers. */
    public void requireNotEmptying(Reference reference, Reference.Tag tag) throws AgentException, IOException {
        Reference source = calls.withOwner(reference);
        calls.change(source, () -> {
            WriteAccess artifact = access(source);
            SignedVersion next = resolver.target(artifact.owner(), artifact.name(), source.selector());
            if (next.size() == 0) new ShrinkGuard(tracker.artifacts(), self).checkMove(next, tag);
            return next;
        });
    }

    /** The version that {@link #tag} would move a tag to. Fails unless this peer may do that. */
    public ArtifactVersion targetOf(Reference reference) throws AgentException, IOException {
        Reference source = calls.withOwner(reference);
        return calls.explaining(source, () -> {
            WriteAccess artifact = access(source);
            return ArtifactVersion.of(resolver.target(artifact.owner(), artifact.name(), source.selector()));
        });
    }

    /** The versions whose trees the target's tag has left by a rollback, and has not had since. None for a new tag. */
    public List<ArtifactVersion> rolledBack(PushTarget target, @Nullable EarlierMoves moves)
            throws AgentException, IOException {
        Reference reference = calls.withOwner(target.reference());
        try {
            return goodVersions.rolledBack(
                    calls.ownerOf(reference),
                    reference.name(),
                    target.tag(),
                    moves == null ? GoodVersions.Ahead.NONE : moves.ahead);
        } catch (TrackerException e) {
            if (e instanceof TrackerProblemException problem
                    && (problem.is(ProblemCode.TAG_NOT_FOUND) || problem.is(ProblemCode.ARTIFACT_NOT_FOUND)))
                return List.of();
            throw calls.explain(e, reference);
        }
    }

    /** The version that {@link #rollBack} would move a tag to. */
    public Reference rollbackTarget(Reference artifact, Reference.Tag tag, Strategy strategy, boolean further)
            throws AgentException, IOException {
        Reference reference = calls.withOwner(artifact).withSelector(tag);
        return calls.explaining(
                reference,
                () -> reference.withSelector(rollbackTarget(
                        resolver.move(calls.ownerOf(reference), reference.name(), tag), strategy, further)));
    }

    private Reference.Version rollbackTarget(SignedTag current, Strategy strategy, boolean further)
            throws AgentException, IOException {
        return !further && changesBatchOfRollback(current, strategy)
                ? new Reference.Version(current.version().number())
                : goodVersions.rollbackTarget(current, further);
    }

    /** Moves a tag back to its last good version, in batches of the same size. With {@code further}, also after a rollback. */
    public TagChange rollBack(Reference artifact, Reference.Tag tag, Strategy strategy, boolean further)
            throws AgentException, IOException {
        Reference reference = calls.withOwner(artifact).withSelector(tag);
        return calls.change(reference, () -> {
            SignedTag current = resolver.move(calls.ownerOf(reference), reference.name(), tag);
            Reference.Version target = rollbackTarget(current, strategy, further);
            requireWritable(new PushTarget(reference.owner(), reference.name(), tag, strategy));
            return move(
                    reference.withSelector(target),
                    Publisher.Move.back(tag, strategy.keepingBatchOf(current.attributes())));
        });
    }

    /** Rolls back the move with this counter. Never replaces a later move, even a concurrent one of another machine. */
    public TagChange undoMove(Reference artifact, Reference.Tag tag, long counter) throws AgentException, IOException {
        Reference reference = calls.withOwner(artifact).withSelector(tag);
        return calls.change(reference, () -> {
            SignedTag current = resolver.move(calls.ownerOf(reference), reference.name(), tag);
            if (current.counter() != counter) throw movedAgain(reference);
            SignedVersion target = resolver.target(
                    calls.ownerOf(reference),
                    reference.name(),
                    goodVersions.rollbackTarget(current, /* further= */ false));
            return publisher.undo(access(reference), current, target).orElseThrow(() -> movedAgain(reference));
        });
    }

    public static AgentException movedAgain(Reference tag) {
        return ErrorCode.ROLLOUT_SUPERSEDED.exception(
                tag + " has moved again",
                Advice.of("see the new rollout: ").command("rollout status " + ShellWord.of(tag)));
    }

    private boolean changesBatchOfRollback(SignedTag move, Strategy wanted) throws TrackerException {
        return move.attributes().containsKey(MoveAttributes.ROLLBACK)
                && wanted.batch() != null
                && !wanted.batch()
                        .equals(Strategy.NONE.keepingBatchOf(move.attributes()).batch())
                && new Phases(tracker.rollouts()).of(move) == Phases.Phase.GATED;
    }

    private TagChange move(Reference source, Publisher.Move move) throws AgentException, IOException {
        return calls.change(source, () -> {
            WriteAccess artifact = access(source);
            SignedVersion version = resolver.target(artifact.owner(), artifact.name(), source.selector());
            return publisher.tag(artifact, version, move);
        });
    }

    private WriteAccess access(Reference artifact, Reference.Tag tag, Strategy strategy)
            throws AgentException, IOException {
        WriteAccess access = access(artifact);
        new StrategyCheck(tracker).require(strategy, access, tag);
        return access;
    }

    private WriteAccess access(Reference artifact) throws AgentException, IOException {
        return rights.require(calls.ownerOf(artifact), artifact.name());
    }
}
