package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.model.PeerKey;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactTag;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.PublishedVersion;
import dev.fileswarm.agent.service.PushTarget;
import dev.fileswarm.agent.service.ResolvedVersion;
import dev.fileswarm.agent.service.TagChange;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.store.Catalogue;
import dev.fileswarm.agent.time.Clock;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.SignedTag;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import dev.fileswarm.agent.transfer.KnownPeers;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Publishes this peer's artifacts and finds those of others. Thread-safe. Calls block on the tracker, and
 * changes run one at a time.
 *
 * <p>A failure at the tracker or of a signature check is an {@link AgentException}. An {@link IOException} means that
 * the file of pinned keys is unusable.
 */
public final class Artifacts {
    private final PeerName self;
    private final TrackerClient tracker;
    private final OwnerKeys keys;
    private final Publisher publisher;
    private final Remover remover;
    private final Resolver resolver;

    /** @param trackerId the cluster's id, which every signature covers */
    public Artifacts(
            TrackerClient tracker,
            String trackerId,
            PeerName self,
            Signer signer,
            KnownPeers knownPeers,
            Catalogue catalogue,
            Clock clock) {
        Signatures signatures = new Signatures(trackerId);
        VersionHistory history = new VersionHistory(catalogue);
        ArtifactClient client = tracker.artifacts();
        this.self = self;
        this.tracker = tracker;
        this.keys = new OwnerKeys(knownPeers, trackerId, self, signer.key());
        this.remover = new Remover(client, self, signer.key(), history);
        this.publisher = new Publisher(client, self, signer, signatures, history, clock);
        this.resolver = new Resolver(client, signatures, keys, history);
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
            throws AgentException {
        try {
            return publisher.publish(
                    new Publisher.Draft(target.name(), target.tag(), tree, body, size, files, message, attributes));
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /** Points a tag at the version that a reference to one of this peer's artifacts names. */
    public synchronized TagChange tag(Reference reference, Reference.Tag tag) throws AgentException, IOException {
        try {
            return publisher.tag(resolver.resolve(own(reference)), tag);
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /** Removes a tag from one of this peer's artifacts, and returns the version that it pointed to. */
    public synchronized ArtifactVersion untag(Reference artifact, Reference.Tag tag) throws AgentException {
        try {
            return remover.removeTag(own(artifact).name(), tag);
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /**
     * Removes one of this peer's versions, or a whole artifact if the reference has no version number.
     *
     * @param untag whether to remove a version's tags with it, rather than refuse a tagged version
     * @return the reference with its owner
     */
    public synchronized Reference remove(Reference reference, boolean untag) throws AgentException {
        Reference own = own(reference);
        try {
            if (own.selector() instanceof Reference.Version version) remover.removeVersion(own.name(), version, untag);
            else remover.removeArtifact(own.name());
            return own;
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /** Resolves and verifies a reference. While the tracker is unreachable, returns the last verified answer if there is one. */
    public ResolvedVersion resolve(Reference reference) throws AgentException, IOException {
        try {
            return new ResolvedVersion(ArtifactVersion.of(resolver.resolve(reference)), false);
        } catch (TrackerException e) {
            if (!e.isPassing()) throw explain(e);
            return new ResolvedVersion(resolver.cached(reference).orElseThrow(() -> explain(e)), true);
        }
    }

    /**
     * Verifies and records a move that the caller has read from the tracker, with the checks of {@link #resolve}. A move
     * that a concurrent call has overtaken fails as replayed, so the caller should read it again before it reports that.
     *
     * @param asked the tag that the move must belong to, with its owner
     */
    public ArtifactVersion accept(Reference asked, SignedTag move) throws AgentException, IOException {
        try {
            return ArtifactVersion.of(resolver.accept(asked, move));
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /** Pins the key that an owner has registered, and returns it. Fails with {@code key-changed} if another one is pinned. */
    public PeerKey pinOwner(PeerName owner) throws AgentException, IOException {
        try {
            PeerKey key = tracker.peer(owner).key();
            if (key == null) {
                throw new AgentException(
                        AgentException.Kind.NOT_FOUND,
                        ProblemCode.UNKNOWN_PEER,
                        owner + " has no key, and so cannot sign versions",
                        "check the owner's name: fileswarm who");
            }
            keys.requirePinned(owner, key);
            return key;
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /** Lists verified versions of the referenced artifact, newest first. The reference's version or tag is ignored. */
    public List<ArtifactVersion> versions(Reference reference, int limit) throws AgentException, IOException {
        try {
            return resolver.versions(reference, limit).stream()
                    .map(ArtifactVersion::of)
                    .toList();
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /** Lists the verified tags of the referenced artifact, by name. */
    public List<ArtifactTag> tags(Reference reference) throws AgentException, IOException {
        try {
            return resolver.tags(reference).stream()
                    .map(tag -> new ArtifactTag(tag.name(), tag.version().number()))
                    .toList();
        } catch (TrackerException e) {
            throw explain(e);
        }
    }

    /** In a change, a reference without an owner means this peer's artifact. */
    private Reference own(Reference reference) throws AgentException {
        PeerName owner = reference.owner();
        if (owner == null || owner.equals(self)) return new Reference(self, reference.name(), reference.selector());
        throw new AgentException(
                AgentException.Kind.NOT_ALLOWED,
                "not-allowed",
                "only " + owner + " can change " + owner + "/" + reference.name() + ", and you are " + self,
                "ask " + owner + " to make the change");
    }

    private static AgentException explain(TrackerException failure) {
        if (failure instanceof TrackerProblemException problem && problem.is(ProblemCode.VERSION_TAGGED)) {
            return new AgentException(
                    AgentException.Kind.FAILED,
                    problem.code(),
                    problem.detail(),
                    "move its tags first (fileswarm tag REF TAG), or remove them with it (--force)");
        }
        if (failure instanceof TrackerProblemException problem && problem.is(ProblemCode.NOT_FOUND)) {
            return new AgentException(
                    AgentException.Kind.NOT_FOUND,
                    "artifacts-unsupported",
                    "the tracker's release does not support artifacts",
                    "ask its operator to upgrade it");
        }
        return TrackerProblems.of(failure);
    }
}
