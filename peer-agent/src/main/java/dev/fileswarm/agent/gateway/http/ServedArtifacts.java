package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkSubjects;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The artifacts that a gateway's clients may see: the public ones, and the private ones that its settings name. To a client, any
 * other artifact does not exist, even if this machine is one of its readers. Thread-safe.
 */
public final class ServedArtifacts {
    private final Artifacts artifacts;
    private final ArtifactClient tracker;
    private final List<Reference> namedPrivate;
    private final TagReading reading;
    private final GuestLinkSubjects subjects;

    /** The ids of the links whose last request was refused. */
    private final Set<String> refusedLinks = ConcurrentHashMap.newKeySet();

    private interface Lookup<T> {
        T run() throws AgentException, IOException;
    }

    public ServedArtifacts(
            Artifacts artifacts,
            ArtifactClient tracker,
            GuestLinkSubjects subjects,
            List<Reference> namedPrivate,
            TagReading reading) {
        this.subjects = subjects;
        this.artifacts = artifacts;
        this.tracker = tracker;
        this.namedPrivate = List.copyOf(namedPrivate);
        this.reading = reading;
    }

    /** Resolves a reference that names its owner. */
    public ResolvedVersion resolve(Reference reference) throws AgentException, IOException {
        ResolvedVersion resolved =
                ifServed(reference, () -> artifacts.lookup().resolve(reference, reading), ResolvedVersion::cached);
        if (!isServed(resolved.version())) throw notFound(reference);
        return resolved;
    }

    /** Resolves a reference for the gateway's own user, who is told why it cannot be linked. */
    GuestLinkRecord.Tree resolveForLink(PathReference target, boolean follows) throws AgentException, IOException {
        ResolvedVersion resolved = artifacts.lookup().resolve(target.version(), reading);
        Reference artifact = resolved.version().artifact().latest();
        boolean isPrivate = !isOpenToAll(resolved);
        if (isPrivate && !isWriterOf(artifact))
            throw ErrorCode.NOT_ALLOWED.exception(
                    artifact + " is private, and only its owner and its writers can link it",
                    "ask " + artifact.owner() + " for a link");
        return new GuestLinkRecord.Tree(
                resolved.version().withoutCopyCount(),
                follows ? target.version().selector().toString() : null,
                target.path(),
                isPrivate,
                !follows);
    }

    /** Checks a link's privacy and its maker's rights again. Without the tracker, the last answer counts. */
    ResolvedVersion resolve(GuestLinkRecord link) throws AgentException, IOException {
        GuestLinkRecord.Tree tree = Objects.requireNonNull(link.tree());
        Reference artifact = tree.version().artifact().latest();
        ResolvedVersion resolved;
        try {
            resolved = subjects.resolve(link, reading).orElse(null);
        } catch (AgentException e) {
            if (!tree.isPinned() || !isOutage(e)) throw e;
            resolved = new ResolvedVersion(tree.version(), /* cached= */ true);
        }
        if (resolved == null) throw refuse(link);
        boolean isAllowed = resolved.cached()
                ? !refusedLinks.contains(link.id())
                        && (isOpenToAll(resolved)
                                || (tree.isPrivate() && !artifacts.grants().isRevoked(artifact)))
                : isOpenToAll(resolved) || (tree.isPrivate() && isWriterOf(artifact));
        if (!isAllowed) throw refuse(link);
        refusedLinks.remove(link.id());
        return resolved;
    }

    private Refusal refuse(GuestLinkRecord link) {
        refusedLinks.add(link.id());
        return GuestLinks.noLongerShared();
    }

    private boolean isOpenToAll(ResolvedVersion resolved) throws AgentException {
        return isServed(resolved.version())
                && (resolved.cached() || !isHidden(resolved.version().artifact().latest()));
    }

    private boolean isWriterOf(Reference artifact) throws AgentException, IOException {
        try {
            artifacts.moves().requireWritable(PushTarget.parse(artifact.toString()));
            return true;
        } catch (AgentException e) {
            if (isOutage(e)) throw e;
            return false;
        }
    }

    public List<ArtifactVersion> versions(Reference artifact, int limit) throws AgentException, IOException {
        return ifServed(artifact, () -> artifacts.lookup().versions(artifact, limit), _ -> false).stream()
                .filter(this::isServed)
                .toList();
    }

    public List<ArtifactTag> tags(Reference artifact) throws AgentException, IOException {
        return ifServed(artifact, () -> artifacts.lookup().tags(artifact), _ -> false);
    }

    /** See {@link VersionLookup#lastVerified}. */
    public Map<Reference.Selector, ArtifactVersion> lastVerified(PeerName owner, ArtifactName name)
            throws AgentException, IOException {
        Map<Reference.Selector, ArtifactVersion> answers =
                new HashMap<>(artifacts.lookup().lastVerified(owner, name, reading));
        answers.values().removeIf(version -> !isServed(version));
        return answers;
    }

    /** The artifacts of one owner, or of all. */
    List<ArtifactClient.Artifact> list(@Nullable PeerName owner) throws AgentException {
        return TrackerProblems.explaining(() ->
                Page.all(after -> tracker.list(null, owner, null, after, Page.MAX_LIMIT)).stream()
                        .filter(artifact -> !artifact.hasReaders()
                                || isNamed(new Reference(artifact.owner(), artifact.name(), Reference.Tag.LATEST)))
                        .toList());
    }

    /** Whether a lookup failed for want of the tracker, and not because of its answer. */
    public static boolean isOutage(AgentException failure) {
        return failure.kind() == AgentException.Kind.FAILED && !isWithheld(failure);
    }

    /** Whether a tag exists, but its rollout leaves no version to serve. */
    public static boolean isWithheld(AgentException failure) {
        return failure.is(ErrorCode.ROLLOUT_HALTED) || failure.is(ErrorCode.NOT_RELEASED);
    }

    /** Also replaces the failures that would reveal a hidden artifact: a missing tag, a halted rollout, a suggested name. */
    private <T> T ifServed(Reference reference, Lookup<T> lookup, Predicate<T> isWithoutTracker)
            throws AgentException, IOException {
        T answer;
        try {
            answer = lookup.run();
        } catch (AgentException e) {
            if (e.code().equals(ProblemCode.ARTIFACT_NOT_FOUND) || (!isOutage(e) && isHidden(reference)))
                throw notFound(reference);
            throw e;
        }
        if (!isWithoutTracker.test(answer) && isHidden(reference)) throw notFound(reference);
        return answer;
    }

    private boolean isHidden(Reference artifact) throws AgentException {
        return !isNamed(artifact)
                && (artifacts.grants().isKnown(artifact)
                        || artifacts.readers().find(artifact).isPresent());
    }

    private boolean isServed(ArtifactVersion version) {
        Reference artifact = version.artifact().latest();
        if (version.scope().isPrivate())
            return isNamed(artifact) && !artifacts.grants().isRevoked(artifact);
        return isNamed(artifact) || !artifacts.grants().isKnown(artifact);
    }

    private boolean isNamed(Reference artifact) {
        return namedPrivate.contains(artifact.withSelector(Reference.Tag.LATEST));
    }

    private static AgentException notFound(Reference reference) {
        return ErrorCode.ARTIFACT_NOT_FOUND.exception(
                "There is no artifact " + reference.withSelector(Reference.Tag.LATEST)
                        + ". Check the name: case matters.",
                "see /artifacts/; a private artifact is served only by a reader's gateway with the option --private");
    }
}
