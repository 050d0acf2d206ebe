package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds versions and tags, and verifies them against their owners' keys. Thread-safe. */
public final class VersionLookup {
    private final ArtifactCalls calls;
    private final TrackerClient tracker;
    private final PeerName self;
    private final Resolver resolver;
    private final OwnerKeys keys;
    private final VersionHistory history;
    private final Grants grants;

    VersionLookup(
            ArtifactCalls calls,
            TrackerClient tracker,
            PeerName self,
            Resolver resolver,
            OwnerKeys keys,
            VersionHistory history,
            Grants grants) {
        this.calls = calls;
        this.tracker = tracker;
        this.self = self;
        this.resolver = resolver;
        this.keys = keys;
        this.history = history;
        this.grants = grants;
    }

    /**
     * Resolves and verifies a reference, and reads a tag {@linkplain TagReading#FOR_READERS for readers}. While the tracker is
     * unreachable, returns the last verified answer if there is one.
     */
    public ResolvedVersion resolve(Reference reference) throws AgentException, IOException {
        return resolve(reference, TagReading.FOR_READERS);
    }

    /** The same, with a choice of what a tag means before its release. */
    public ResolvedVersion resolve(Reference reference, TagReading reading) throws AgentException, IOException {
        try {
            ResolvedVersion resolved = resolver.resolve(reference, reading);
            grants.obtainFor(resolved.version());
            return resolved;
        } catch (TrackerException e) {
            if (!e.isPassing()) throw calls.explain(e, reference);
            return resolver.cached(reference, reading).orElseThrow(() -> calls.explain(e, reference));
        }
    }

    /**
     * Verifies and records a move that the caller has read from the tracker, with the checks of {@link #resolve}. A move
     * that a concurrent call has overtaken fails as replayed, so the caller should read it again before it reports that.
     *
     * @param asked the tag that the move must belong to, with its owner
     */
    public ArtifactVersion accept(Reference asked, SignedTag move) throws AgentException, IOException {
        return calls.explaining(asked, () -> {
            resolver.accept(asked, move);
            ArtifactVersion version = ArtifactVersion.of(move.version());
            grants.obtainFor(version);
            return version;
        });
    }

    /** Lists verified versions of the referenced artifact, newest first. The reference's version or tag is ignored. */
    public List<ArtifactVersion> versions(Reference reference, int limit) throws AgentException, IOException {
        return calls.explaining(reference, () -> resolver.versions(reference, limit)).stream()
                .map(ArtifactVersion::of)
                .toList();
    }

    /** Lists the verified tags of the referenced artifact, by name. */
    public List<ArtifactTag> tags(Reference reference) throws AgentException, IOException {
        return calls.explaining(reference, () -> resolver.tags(reference)).stream()
                .map(tag -> new ArtifactTag(tag.name(), tag.version().number()))
                .toList();
    }

    /** Reads and verifies the signed record of a version. */
    public SignedVersion signed(ArtifactVersion version) throws AgentException, IOException {
        Reference reference = version.reference();
        return calls.explaining(
                reference, () -> resolver.target(calls.ownerOf(reference), reference.name(), reference.selector()));
    }

    /** Whether another online machine has all of a version. */
    public boolean isHeldElsewhere(ArtifactVersion version) throws AgentException, IOException {
        Reference artifact = version.artifact().latest();
        return calls.explaining(
                        artifact,
                        () -> tracker.artifacts()
                                .completeCopies(calls.ownerOf(artifact), artifact.name(), version.number(), self))
                > 0;
    }

    /** The list that entitles the signer of a version, as the tracker has it. Empty if the owner has signed. */
    public Optional<SignedWriters> writersBehind(SignedVersion version) throws AgentException, IOException {
        if (!version.attributes().containsKey(SignedWriters.ATTRIBUTE)) return Optional.empty();
        return calls.explaining(
                ArtifactVersion.of(version).artifact().latest(),
                () -> tracker.artifacts().writers(version.owner(), version.name()));
    }

    /** The highest version number of an artifact that this machine has verified; 0 for none. Does not ask the tracker. */
    public long highestNumber(Reference artifact) throws IOException {
        PeerName owner = calls.ownerOf(artifact);
        return keys.pinned(owner)
                .map(key -> history.highestNumber(owner, key, artifact.name()))
                .orElse(0L);
    }

    /** The counter of a tag's last move that this machine has verified; 0 for none. Does not ask the tracker. */
    public long highestCounter(Reference tag) throws IOException {
        PeerName owner = calls.ownerOf(tag);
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

    /** Pins the key that a peer has registered, and returns it. Fails with {@code key-changed} if another one is pinned. */
    public PeerKey pinOwner(PeerName owner) throws AgentException, IOException {
        try {
            PeerKey key = tracker.peer(owner).key();
            if (key == null) {
                throw ErrorCode.UNKNOWN_PEER.exception(
                        owner + " has no key, and so cannot sign versions",
                        Advice.of("check the name: ").command("who"));
            }
            keys.requirePinned(owner, key);
            return key;
        } catch (TrackerException e) {
            throw TrackerProblems.of(e);
        }
    }

    /** Pins a key whose fingerprint the user has compared. */
    public void acceptOwner(PeerName owner, PeerKey key) throws AgentException, IOException {
        keys.accept(owner, key);
    }

    /** All keys that the owner of a verified version has had, oldest first. Asks the tracker once for each present key. */
    public List<PeerKey> ownerKeys(SignedVersion version) throws AgentException, IOException {
        return calls.explaining(
                        ArtifactVersion.of(version).artifact().latest(),
                        () -> keys.chainTo(version.owner(), version.ownerKey(), _ -> true))
                .keys();
    }

    /** From now on, accepts signatures of these members only by keys with these fingerprints, whatever is pinned. */
    public void requireFingerprints(Map<PeerName, String> fingerprints) {
        keys.requireFingerprints(fingerprints);
    }
}
