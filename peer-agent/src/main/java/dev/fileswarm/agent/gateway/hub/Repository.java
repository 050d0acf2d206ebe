package dev.fileswarm.agent.gateway.hub;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactTag;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.tracker.ProblemCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An artifact, seen as a repository of the hub. Where the artifact does not exist, calls fail with an {@link AgentException}
 * of the kind {@code NOT_FOUND}.
 */
abstract sealed class Repository permits ImportedRepository, PushedRepository {
    private final Artifacts artifacts;
    private final PeerName owner;
    private final ArtifactName name;

    Repository(Artifacts artifacts, PeerName owner, ArtifactName name) {
        this.artifacts = artifacts;
        this.owner = owner;
        this.name = name;
    }

    /** Looks up a branch, a tag or a commit hash. */
    abstract Optional<Revision> find(String revision) throws AgentException, IOException;

    /** The revisions that have a name, other than the default branch. */
    abstract List<String> namedRevisions() throws AgentException, IOException;

    final Optional<ArtifactVersion> version(Reference.Selector selector) throws AgentException, IOException {
        try {
            return Optional.of(artifacts.resolve(reference(selector)).version());
        } catch (AgentException e) {
            if (e.code().equals(ProblemCode.TAG_NOT_FOUND) || e.code().equals(ProblemCode.VERSION_NOT_FOUND)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The version whose number a synthetic hash contains. The caller compares the rest of the hash. */
    final Optional<ArtifactVersion> versionIn(String sha) throws AgentException, IOException {
        OptionalLong number = Revision.numberIn(sha);
        return number.isEmpty() ? Optional.empty() : version(new Reference.Version(number.getAsLong()));
    }

    /** Newest first. */
    final List<ArtifactVersion> versions(int limit) throws AgentException, IOException {
        return artifacts.versions(reference(Reference.Tag.LATEST), limit);
    }

    final List<String> tags() throws AgentException, IOException {
        return artifacts.tags(reference(Reference.Tag.LATEST)).stream()
                .map(ArtifactTag::name)
                .toList();
    }

    private Reference reference(Reference.Selector selector) {
        return new Reference(owner, name, selector);
    }
}
