package dev.fileswarm.agent.sharing.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transfer.ActiveUpload;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactFinder;
import dev.fileswarm.agent.service.ArtifactTag;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ArtifactWriter;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.OldVersion;
import dev.fileswarm.agent.service.PublishedVersion;
import dev.fileswarm.agent.service.PushTarget;
import dev.fileswarm.agent.service.ResolvedVersion;
import dev.fileswarm.agent.service.ShrinkGuard;
import dev.fileswarm.agent.service.TagChange;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.service.WriterChange;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.SignedTag;
import dev.fileswarm.agent.tracker.SignedVersion;
import dev.fileswarm.agent.tracker.SignedWriters;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.SuccessionClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Publishes artifacts and finds those of others. Thread-safe. Calls block on the tracker, and changes run one at a time. In
 * a change, a reference without an owner means this peer's artifact.
 *
 * <p>A failure at the tracker or of a signature check is an {@link AgentException}. An {@link IOException} means that
 * the file of pinned keys is unusable.
 */
public final class Artifacts {
    private final PeerName self;
    private final PeerKey ownKey;
    private final String trackerId;
    private final TrackerClient tracker;
    private final OwnerKeys keys;
    private final VersionHistory history;
    private final WriterLists writers;
    private final Proofs proofs;
    private final WriteRights rights;
    private final WriterEditor writerEditor;
    private final GoodVersions goodVersions;
    private final Publisher publisher;
    private final Remover remover;
    private final Resolver resolver;
    private final Grants grants;
    private final Readers readers;
    private final MirrorSignatures mirrorSignatures;

    /** @param trackerId the cluster's id, which every signature covers */
    public Artifacts(
            TrackerClient tracker,
            String trackerId,
            PeerName self,
            Signer signer,
            KnownPeers knownPeers,
            Map<PeerName, String> fingerprints,
            Catalogue catalogue,
            Grants grants,
            Clock clock) {
        Signatures signatures = new Signatures(trackerId);
        this.history = new VersionHistory(catalogue);
        ArtifactClient client = tracker.artifacts();
        Phases phases = new Phases(tracker.rollouts());
        this.self = self;
        this.trackerId = trackerId;
        this.ownKey = signer.key();
        this.tracker = tracker;
        KeyChains chains = new KeyChains(new SuccessionClient(tracker)::list, signatures, catalogue, history);
        this.keys = new OwnerKeys(knownPeers, chains, trackerId, self, ownKey, fingerprints);
        this.writers = new WriterLists(client, signatures, keys, catalogue);
        this.proofs = new Proofs(signatures, keys, history, writers);
        Supplier<Verifier> verifiers = proofs::verifier;
        this.rights = new WriteRights(tracker, self, signer, keys, writers, signatures);
        this.writerEditor = new WriterEditor(client, self, signer, signatures, writers, clock);
        this.remover = new Remover(client, self, ownKey, history);
        this.goodVersions = new GoodVersions(tracker, verifiers);
        this.publisher = new Publisher(client, phases, goodVersions, signatures, verifiers, history, clock);
        this.resolver = new Resolver(client, phases, goodVersions, verifiers, keys, history);
        this.grants = grants;
        this.readers = new Readers(tracker, self, grants, writerEditor);
        this.mirrorSignatures = new MirrorSignatures(signatures, keys, signer);
    }

    /** From now on, accepts signatures of these members only by keys with these fingerprints, whatever is pinned. */
    public void requireFingerprints(Map<PeerName, String> fingerprints) {
        keys.requireFingerprints(fingerprints);
    }

    public MirrorSignatures mirrorSignatures() {
        return mirrorSignatures;
    }

    public String trackerId() {
        return trackerId;
    }

    public PeerKey ownKey() {
        return ownKey;
    }

    public Readers readers() {
        return readers;
    }

    public Proofs proofs() {
        return proofs;
    }

    public Grants grants() {
        return grants;
    }

    /** Fails unless this peer may push to the target with its strategy. Lets a push fail before it reads a large folder. */
    public void requireWritable(PushTarget target) throws AgentException, IOException {
        Reference reference = withOwner(target.reference());
        explaining(reference, () -> access(reference, target.tag(), target.strategy()));
    }

    /**
     * Publishes a tree as the next version and moves the target's tag to it. If the newest version or a tagged one has
     * that tree, only the tag moves.
     *
     * @param size the sum of the file sizes in bytes
     * @param message empty for none
     * @param attributes optional signed fields; an existing version is reused only if it has them, the cut list aside
     */
    public synchronized PublishedVersion publish(
            PushTarget target,
            String tree,
            ContentId body,
            long size,
            long files,
            String message,
            Map<String, String> attributes)
            throws AgentException, IOException {
        Reference reference = withOwner(target.reference());
        Publisher.Draft draft = new Publisher.Draft(tree, body, size, files, message, attributes);
        // Pushing the same folder again must not release a rollout that is halted or waits for its canaries.
        Strategy strategy = target.strategy().equals(Strategy.NONE) ? null : target.strategy();
        return explaining(
                reference,
                () -> publisher.publish(access(reference), draft, new Publisher.Move(target.tag(), strategy)));
    }

    /** Points a tag at the version that a reference names. A tag that already points there is left as it is. */
    public synchronized TagChange tag(Reference reference, Reference.Tag tag) throws AgentException, IOException {
        return move(withOwner(reference), new Publisher.Move(tag, null));
    }

    /** Like {@link #tag}, with a strategy. It replaces another strategy for the same version until that is released. */
    public synchronized TagChange startRollout(Reference reference, Reference.Tag tag, Strategy strategy)
            throws AgentException, IOException {
        requireWritable(new PushTarget(reference.owner(), reference.name(), tag, strategy));
        return move(withOwner(reference), new Publisher.Move(tag, strategy));
    }

    /** Fails if moving the tag to the reference's version would delete all files or all bytes on its receivers. */
    public synchronized void requireNotEmptying(Reference reference, Reference.Tag tag)
            throws AgentException, IOException {
        Reference source = withOwner(reference);
        explaining(source, () -> {
            WriteAccess artifact = access(source);
            SignedVersion next = resolver.target(artifact.owner(), artifact.name(), source.selector());
            if (next.size() == 0) new ShrinkGuard(tracker.artifacts(), self).checkMove(next, tag);
            return next;
        });
    }

    /** Moves a tag back to its last good version, in batches of the same size. With {@code further}, also after a rollback. */
    public synchronized TagChange rollBack(Reference artifact, Reference.Tag tag, Strategy strategy, boolean further)
            throws AgentException, IOException {
        Reference reference = withOwner(artifact).withSelector(tag);
        SignedTag current = explaining(reference, () -> resolver.move(ownerOf(reference), reference.name(), tag));
        Reference.Version target = explaining(
                reference,
                () -> !further && changesBatchOfRollback(current, strategy)
                        ? new Reference.Version(current.version().number())
                        : goodVersions.rollbackTarget(current, further));
        requireWritable(new PushTarget(reference.owner(), reference.name(), tag, strategy));
        return move(
                reference.withSelector(target),
                Publisher.Move.back(tag, strategy.keepingBatchOf(current.attributes())));
    }

    /** Rolls back the move with this counter. Never replaces a later move, even a concurrent one of another machine. */
    public synchronized TagChange undoMove(Reference artifact, Reference.Tag tag, long counter)
            throws AgentException, IOException {
        Reference reference = withOwner(artifact).withSelector(tag);
        return explaining(reference, () -> {
            SignedTag current = resolver.move(ownerOf(reference), reference.name(), tag);
            if (current.counter() != counter) throw movedAgain(reference);
            SignedVersion target = resolver.target(
                    ownerOf(reference), reference.name(), goodVersions.rollbackTarget(current, /* further= */ false));
            return publisher.undo(access(reference), current, target).orElseThrow(() -> movedAgain(reference));
        });
    }

    private static AgentException movedAgain(Reference tag) {
        return new AgentException(
                ErrorCode.ROLLOUT_SUPERSEDED,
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

    /** The versions of one of this peer's artifacts, except the {@code keep} newest. */
    public List<OldVersion> oldVersions(Reference artifact, int keep, List<ActiveUpload> uploads)
            throws AgentException, IOException {
        return oldVersionsAmong(own(artifact, "remove versions of"), keep, _ -> true, uploads);
    }

    /** Like {@link #oldVersions}, for some versions of any artifact. */
    public List<OldVersion> oldVersionsAmong(
            Reference artifact, int keep, Predicate<SignedVersion> candidates, List<ActiveUpload> uploads)
            throws AgentException, IOException {
        return explaining(
                artifact,
                () -> OldVersions.find(tracker, ownerOf(artifact), artifact.name(), keep, candidates, uploads));
    }

    public boolean isOwn(Reference artifact) {
        return ownerOf(artifact).equals(self);
    }

    /** Removes a tag from one of this peer's artifacts, and returns the version that it pointed to. */
    public synchronized ArtifactVersion untag(Reference artifact, Reference.Tag tag)
            throws AgentException, IOException {
        Reference own = own(artifact, "remove tags of").withSelector(tag);
        return explaining(own, () -> remover.removeTag(own.name(), tag));
    }

    /**
     * Removes one of this peer's versions, or a whole artifact if the reference has no version number.
     *
     * @param untag whether to remove a version's tags with it, rather than refuse a tagged version
     * @return the reference with its owner
     */
    public synchronized Reference remove(Reference reference, boolean untag) throws AgentException {
        Reference own = own(reference, "remove versions of");
        try {
            if (own.selector() instanceof Reference.Version version) remover.removeVersion(own.name(), version, untag);
            else remover.removeArtifact(own.name());
            return own;
        } catch (TrackerException e) {
            throw explain(e, own);
        }
    }

    /** The current and the removed writers of an artifact, which need not have a version yet. */
    public List<ArtifactWriter> writers(Reference artifact) throws AgentException, IOException {
        return explaining(artifact, () -> writers.current(ownerOf(artifact), artifact.name()))
                .writers();
    }

    /** Lets a peer push to one of this peer's artifacts with the key that it has registered, which is pinned. */
    public synchronized WriterChange addWriter(Reference artifact, PeerName peer) throws AgentException, IOException {
        return addWriter(artifact, peer, () -> pinOwner(peer));
    }

    /** Lists a writer key under a name, which need not be a member's. It replaces any other key of that name. */
    public synchronized WriterChange addWriterKey(Reference artifact, PeerName name, PeerKey key)
            throws AgentException, IOException {
        rights.requireWriterKeySupport();
        return addWriter(artifact, name, () -> key);
    }

    private WriterChange addWriter(Reference artifact, PeerName name, Operation<PeerKey> key)
            throws AgentException, IOException {
        Reference own = own(artifact, "change the writers of");
        if (name.equals(self)) {
            throw new AgentException(
                    AgentException.Kind.USAGE,
                    ProblemCode.YOURSELF,
                    "you own " + own + ", and so can always push to it",
                    "name another peer");
        }
        return changeWriters(own, () -> writerEditor.add(own.name(), name, key.run()));
    }

    /** Gives this agent the rights of a writer key until it signs out. */
    public void useWriterKey(WriterKey key) throws AgentException {
        rights.use(key);
    }

    /** Ends a writer's access. The versions and moves that it has signed stay valid. */
    public synchronized WriterChange removeWriter(Reference artifact, PeerName peer)
            throws AgentException, IOException {
        Reference own = own(artifact, "change the writers of");
        return changeWriters(own, () -> writerEditor.remove(own.name(), peer));
    }

    /** Writers can read, so the new state of the readers is recorded. */
    private WriterChange changeWriters(Reference own, Operation<WriterChange> edit) throws AgentException, IOException {
        return explaining(own, () -> {
            WriterChange change = edit.run();
            if (grants.isKnown(own)) readers.read(self, own.name());
            return change;
        });
    }

    /**
     * Resolves and verifies a reference. A tag whose rollout is halted resolves to the previous version. While the tracker is
     * unreachable, returns the last verified answer if there is one.
     */
    public ResolvedVersion resolve(Reference reference) throws AgentException, IOException {
        return resolve(reference, TagReading.NEWEST);
    }

    /** The same, with a choice of what a tag means before its release. */
    public ResolvedVersion resolve(Reference reference, TagReading reading) throws AgentException, IOException {
        try {
            ResolvedVersion resolved = resolver.resolve(reference, reading);
            obtainGrant(resolved.version());
            return resolved;
        } catch (TrackerException e) {
            if (!e.isPassing()) throw explain(e, reference);
            return resolver.cached(reference, reading).orElseThrow(() -> explain(e, reference));
        }
    }

    /** Reads and verifies the signed record of a version. */
    public SignedVersion signed(ArtifactVersion version) throws AgentException, IOException {
        Reference reference = Reference.parse(version.reference());
        return explaining(reference, () -> resolver.target(ownerOf(reference), reference.name(), reference.selector()));
    }

    /** Whether another online machine has all of a version. */
    public boolean isHeldElsewhere(ArtifactVersion version) throws AgentException, IOException {
        Reference artifact = version.artifact();
        return explaining(
                        artifact,
                        () -> tracker.artifacts()
                                .completeCopies(ownerOf(artifact), artifact.name(), version.number(), self))
                > 0;
    }

    /** The list that entitles the signer of a version, as the tracker has it. Empty if the owner has signed. */
    public Optional<SignedWriters> writersBehind(SignedVersion version) throws AgentException, IOException {
        if (!version.attributes().containsKey(SignedWriters.ATTRIBUTE)) return Optional.empty();
        return explaining(
                ArtifactVersion.of(version).artifact(),
                () -> tracker.artifacts().writers(version.owner(), version.name()));
    }

    /** The highest version number of an artifact that this machine has verified; 0 for none. Does not ask the tracker. */
    public long highestNumber(Reference artifact) throws IOException {
        PeerName owner = ownerOf(artifact);
        return keys.pinned(owner)
                .map(key -> history.highestNumber(owner, key, artifact.name()))
                .orElse(0L);
    }

    /** The counter of a tag's last move that this machine has verified; 0 for none. Does not ask the tracker. */
    public long highestCounter(Reference tag) throws IOException {
        PeerName owner = ownerOf(tag);
        return keys.pinned(owner)
                .flatMap(key -> history.find(owner, key, tag.name(), tag.selector()))
                .map(VersionHistory.Entry::counter)
                .orElse(0L);
    }

    /** The last verified answer for each version number and tag of an artifact. Does not ask the tracker. */
    public Map<Reference.Selector, ArtifactVersion> lastVerified(PeerName owner, ArtifactName name, TagReading reading)
            throws AgentException, IOException {
        return resolver.allCached(owner, name, reading);
    }

    /**
     * Verifies and records a move that the caller has read from the tracker, with the checks of {@link #resolve}. A move
     * that a concurrent call has overtaken fails as replayed, so the caller should read it again before it reports that.
     *
     * @param asked the tag that the move must belong to, with its owner
     */
    public ArtifactVersion accept(Reference asked, SignedTag move) throws AgentException, IOException {
        return explaining(asked, () -> {
            resolver.accept(asked, move);
            ArtifactVersion version = ArtifactVersion.of(move.version());
            obtainGrant(version);
            return version;
        });
    }

    /** Pins the key that a peer has registered, and returns it. Fails with {@code key-changed} if another one is pinned. */
    public PeerKey pinOwner(PeerName owner) throws AgentException, IOException {
        try {
            PeerKey key = tracker.peer(owner).key();
            if (key == null) {
                throw new AgentException(
                        AgentException.Kind.NOT_FOUND,
                        ProblemCode.UNKNOWN_PEER,
                        owner + " has no key, and so cannot sign versions",
                        Advice.of("check the name: ").command("who"));
            }
            keys.requirePinned(owner, key);
            return key;
        } catch (TrackerException e) {
            throw TrackerProblems.of(e);
        }
    }

    /** All keys that the owner of a verified version has had, oldest first. Asks the tracker once for each present key. */
    public List<PeerKey> ownerKeys(SignedVersion version) throws AgentException, IOException {
        return explaining(
                        ArtifactVersion.of(version).artifact(),
                        () -> keys.chainTo(version.owner(), version.ownerKey(), _ -> true))
                .keys();
    }

    /** Lists verified versions of the referenced artifact, newest first. The reference's version or tag is ignored. */
    public List<ArtifactVersion> versions(Reference reference, int limit) throws AgentException, IOException {
        return explaining(reference, () -> resolver.versions(reference, limit)).stream()
                .map(ArtifactVersion::of)
                .toList();
    }

    /** Lists the verified tags of the referenced artifact, by name. */
    public List<ArtifactTag> tags(Reference reference) throws AgentException, IOException {
        return explaining(reference, () -> resolver.tags(reference)).stream()
                .map(tag -> new ArtifactTag(tag.name(), tag.version().number()))
                .toList();
    }

    private TagChange move(Reference source, Publisher.Move move) throws AgentException, IOException {
        return explaining(source, () -> {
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
        return rights.require(ownerOf(artifact), artifact.name());
    }

    private void obtainGrant(ArtifactVersion version) throws TrackerException {
        grants.obtain(version.artifact(), version.scope());
    }

    private PeerName ownerOf(Reference reference) {
        return Objects.requireNonNullElse(reference.owner(), self);
    }

    /** Makes this peer the owner of a reference that names none. */
    public Reference withOwner(Reference reference) {
        return new Reference(ownerOf(reference), reference.name(), reference.selector());
    }

    private Reference own(Reference reference, String action) throws AgentException {
        PeerName owner = ownerOf(reference);
        if (owner.equals(self)) return new Reference(self, reference.name(), reference.selector());
        throw new AgentException(
                AgentException.Kind.NOT_ALLOWED,
                "not-allowed",
                "only " + owner + " can " + action + " " + owner + "/" + reference.name() + ", and you are " + self,
                "ask " + owner + " to make the change");
    }

    private <T> T explaining(Reference reference, Operation<T> operation) throws AgentException, IOException {
        try {
            return operation.run();
        } catch (TrackerException e) {
            throw explain(e, reference);
        }
    }

    private AgentException explain(TrackerException failure, Reference reference) {
        if (failure instanceof TrackerProblemException problem && problem.is(ProblemCode.NOT_FOUND)) {
            return new AgentException(
                    AgentException.Kind.NOT_FOUND,
                    "artifacts-unsupported",
                    "the tracker's release does not support artifacts",
                    "ask its operator to upgrade it");
        }
        if (failure instanceof TrackerProblemException problem
                && problem.is(ProblemCode.ARTIFACT_NOT_FOUND)
                && grants.isRevoked(reference)) {
            return new AgentException(
                    AgentException.Kind.NOT_FOUND,
                    problem.code(),
                    "there is no artifact " + reference.withSelector(Reference.Tag.LATEST)
                            + " for this machine, which is no longer one of its readers",
                    "ask " + reference.owner() + " to add it again");
        }
        return new ArtifactFinder(tracker.artifacts()).explain(failure, reference);
    }

    @FunctionalInterface
    private interface Operation<T> {
        T run() throws AgentException, IOException;
    }
}
