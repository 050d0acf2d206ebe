package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.PublishedVersion;
import dev.fileswarm.agent.service.ResolvedVersion;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.store.Catalogue;
import dev.fileswarm.agent.time.Clock;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import dev.fileswarm.agent.transfer.KnownPeers;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Publishes this peer's artifacts and finds those of others. Thread-safe. Calls block on the tracker.
 *
 * <p>A failure at the tracker or of a signature check is an {@link AgentException}. An {@link IOException} means that
 * the file of pinned keys is unusable.
 */
public final class Artifacts {

    private final Publisher publisher;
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
        this.publisher = new Publisher(client, self, signer, signatures, history, clock);
        this.resolver =
                new Resolver(client, signatures, new OwnerKeys(knownPeers, trackerId, self, signer.key()), history);
    }

    /**
     * Publishes a tree as the next version and moves {@code latest} to it, unless {@code latest} already has that tree.
     *
     * @param size the sum of the file sizes in bytes
     * @param message empty for none
     * @param attributes optional signed fields; a version that already exists keeps its own
     */
    public PublishedVersion publish(
            ArtifactName name,
            String tree,
            ContentId body,
            long size,
            long files,
            String message,
            Map<String, String> attributes)
            throws AgentException {
        try {
            return publisher.publish(new Publisher.Draft(name, tree, body, size, files, message, attributes));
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

    private static AgentException explain(TrackerException failure) {
        if (failure instanceof TrackerProblemException problem && problem.is(ProblemCode.NOT_FOUND)) {
            return new AgentException(
                    AgentException.Kind.NOT_FOUND,
                    "artifacts-unsupported",
                    "the tracker runs a release without artifacts",
                    "ask its operator to upgrade it");
        }
        return TrackerProblems.of(failure);
    }
}
