package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.Page;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.SignedTag;
import dev.fileswarm.agent.tracker.SignedVersion;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads versions and tags from the tracker and accepts only what the owner has signed. Thread-safe. */
final class Resolver {
    private static final int MAX_OWNERS_SHOWN = 10;
    private static final Set<String> GONE =
            Set.of(ProblemCode.ARTIFACT_NOT_FOUND, ProblemCode.VERSION_NOT_FOUND, ProblemCode.TAG_NOT_FOUND);
    private static final String ASK_OPERATOR = "the tracker's data is damaged or was tampered with; tell its operator";

    private final ArtifactClient tracker;
    private final Signatures signatures;
    private final OwnerKeys keys;
    private final VersionHistory history;

    Resolver(ArtifactClient tracker, Signatures signatures, OwnerKeys keys, VersionHistory history) {
        this.tracker = tracker;
        this.signatures = signatures;
        this.keys = keys;
        this.history = history;
    }

    SignedVersion resolve(Reference reference) throws AgentException, IOException {
        PeerName owner = ownerOf(reference);
        ArtifactName name = reference.name();
        // Read before the request: a concurrent call may record a newer move while this answer is in flight.
        Optional<VersionHistory.Entry> known = known(owner, name, reference.selector());
        try {
            return switch (reference.selector()) {
                case Reference.Tag tag -> resolveTag(owner, name, tag, known);
                case Reference.Version version -> resolveNumber(owner, name, version);
            };
        } catch (TrackerProblemException e) {
            if (known.isPresent() && GONE.contains(e.code())) {
                keys.pinned(owner)
                        .ifPresent(key -> history.recordRemoval(owner, key, name, reference.selector(), known.get()));
            }
            throw e;
        }
    }

    /** Verifies and records a move that the caller has read from the tracker. */
    SignedVersion accept(Reference asked, SignedTag move) throws AgentException, IOException {
        return accept(asked, move, known(move.version().owner(), asked.name(), asked.selector()));
    }

    /** The last verified answer for the reference, unless it is known to be removed. Does not ask the tracker. */
    Optional<ArtifactVersion> cached(Reference reference) throws AgentException, IOException {
        List<PeerName> owners =
                reference.owner() == null ? history.ownersOf(reference.name()) : List.of(reference.owner());
        if (owners.isEmpty()) return Optional.empty();
        PeerName owner = onlyOwner(reference, owners);
        Optional<VersionHistory.Entry> entry =
                known(owner, reference.name(), reference.selector()).filter(known -> !known.removed());
        if (entry.isEmpty()) return Optional.empty();
        return known(
                        owner,
                        reference.name(),
                        new Reference.Version(entry.get().version().number()))
                .filter(known -> !known.removed())
                .map(VersionHistory.Entry::version);
    }

    /** The artifact's verified tags. Leaves out those that {@link #resolve} would refuse as replayed. */
    List<SignedTag> tags(Reference reference) throws AgentException, IOException {
        PeerName owner = ownerOf(reference);
        List<SignedTag> tags = new ArrayList<>();
        for (SignedTag tag : tracker.tags(owner, reference.name())) {
            Reference expected = new Reference(
                    owner, reference.name(), new Reference.Version(tag.version().number()));
            verify(
                    expected,
                    tag.version(),
                    signatures.isValid(tag, tag.version().ownerKey()));
            if (known(owner, reference.name(), new Reference.Tag(tag.name()))
                    .filter(known -> known.supersedes(tag.counter()))
                    .isEmpty()) {
                tags.add(tag);
            }
        }
        return tags;
    }

    List<SignedVersion> versions(Reference reference, int limit) throws AgentException, IOException {
        PeerName owner = ownerOf(reference);
        List<SignedVersion> versions = Page.atMost(
                limit, after -> tracker.versions(owner, reference.name(), after, Math.min(limit, Page.MAX_LIMIT)));
        for (SignedVersion version : versions) {
            Reference expected = new Reference(owner, reference.name(), new Reference.Version(version.number()));
            verify(expected, version, signatures.isValid(version, version.ownerKey()));
        }
        return versions;
    }

    private SignedVersion resolveTag(
            PeerName owner, ArtifactName name, Reference.Tag wanted, Optional<VersionHistory.Entry> known)
            throws AgentException, IOException {
        return accept(new Reference(owner, name, wanted), tracker.tag(owner, name, wanted), known);
    }

    private SignedVersion accept(Reference reference, SignedTag tag, Optional<VersionHistory.Entry> known)
            throws AgentException, IOException {
        if (!reference.selector().equals(new Reference.Tag(tag.name()))) throw wrongAnswer(reference);
        verify(reference, tag.version(), signatures.isValid(tag, tag.version().ownerKey()));
        if (known.isPresent() && known.get().supersedes(tag.counter())) throw replayed(reference, tag, known.get());
        history.record(tag);
        return tag.version();
    }

    private SignedVersion resolveNumber(PeerName owner, ArtifactName name, Reference.Version wanted)
            throws AgentException, IOException {
        SignedVersion version = tracker.version(owner, name, wanted.number());
        Reference reference = new Reference(owner, name, wanted);
        if (version.number() != wanted.number()) throw wrongAnswer(reference);
        verify(reference, version, signatures.isValid(version, version.ownerKey()));
        history.record(version);
        return version;
    }

    /** The key is pinned only after the signature check, so that a damaged answer pins nothing. */
    private void verify(Reference asked, SignedVersion version, boolean hasValidSignatures)
            throws AgentException, IOException {
        if (!version.owner().equals(asked.owner()) || !version.name().equals(asked.name())) throw wrongAnswer(asked);
        if (!hasValidSignatures) {
            throw new AgentException(
                    AgentException.Kind.INTEGRITY,
                    "bad-signature",
                    "the signature of " + asked + " is invalid",
                    ASK_OPERATOR);
        }
        keys.requirePinned(version.owner(), version.ownerKey());
        requireUnchanged(version);
    }

    private void requireUnchanged(SignedVersion version) throws AgentException {
        Optional<ArtifactVersion> known = history.find(
                        version.owner(), version.ownerKey(), version.name(), new Reference.Version(version.number()))
                .map(VersionHistory.Entry::version);
        if (known.isEmpty() || known.get().tree().equals(version.tree())) return;
        throw new AgentException(
                AgentException.Kind.INTEGRITY,
                "version-changed",
                known.get().reference() + " was " + known.get().tree() + ", but the tracker now says " + version.tree(),
                "the number was used twice; ask " + version.owner() + " to push a new version");
    }

    private Optional<VersionHistory.Entry> known(PeerName owner, ArtifactName name, Reference.Selector selector)
            throws IOException {
        return keys.pinned(owner).flatMap(key -> history.find(owner, key, name, selector));
    }

    private PeerName ownerOf(Reference reference) throws AgentException, TrackerException {
        if (reference.owner() != null) return reference.owner();
        List<PeerName> owners = Page.atMost(
                        MAX_OWNERS_SHOWN, after -> tracker.list(null, null, reference.name(), after, MAX_OWNERS_SHOWN))
                .stream()
                .map(ArtifactClient.Artifact::owner)
                .toList();
        if (owners.isEmpty()) {
            throw new AgentException(
                    AgentException.Kind.NOT_FOUND,
                    ProblemCode.ARTIFACT_NOT_FOUND,
                    "there is no artifact named \"" + reference.name() + "\"",
                    TrackerProblems.LIST_ARTIFACTS);
        }
        return onlyOwner(reference, owners);
    }

    private static PeerName onlyOwner(Reference reference, List<PeerName> owners) throws AgentException {
        if (owners.size() == 1) return owners.getFirst();
        throw new AgentException(
                AgentException.Kind.USAGE,
                "ambiguous-reference",
                "several owners have an artifact named \"" + reference.name() + "\"",
                owners.stream()
                        .map(owner -> owner + "/" + reference)
                        .collect(Collectors.joining(", ", "name the owner: ", "")));
    }

    private static AgentException replayed(Reference reference, SignedTag tag, VersionHistory.Entry known) {
        ArtifactVersion offered = ArtifactVersion.of(tag.version());
        String seen = known.removed()
                ? "that tag removed"
                : "a later move to v" + known.version().number();
        String remedy = known.removed() ? " to remove the tag and set it again" : " to push or tag again";
        return new AgentException(
                AgentException.Kind.INTEGRITY,
                "tag-replayed",
                "the tracker says that " + reference + " is v" + offered.number() + ", but this machine has seen "
                        + seen,
                "the tracker may have been restored from a backup; ask " + offered.owner() + remedy
                        + ", or name a version: " + offered.reference());
    }

    private static AgentException wrongAnswer(Reference asked) {
        return new AgentException(
                AgentException.Kind.INTEGRITY,
                "wrong-version",
                "the tracker answered a request for " + asked + " with a different artifact, version or tag",
                ASK_OPERATOR);
    }
}
