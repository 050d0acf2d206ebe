package dev.fileswarm.agent.gateway;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.gateway.cache.ContentReader;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ResolvedVersion;
import dev.fileswarm.agent.service.TreeProblems;
import dev.fileswarm.agent.tree.InvalidIndexException;
import dev.fileswarm.agent.tree.TreeId;
import dev.fileswarm.agent.tree.TreeIndex;
import java.io.IOException;
import java.nio.file.Path;

/** Resolves references and opens their trees for routes. Thread-safe. */
public final class ArtifactReader implements AutoCloseable {
    private final Artifacts artifacts;
    private final ContentReader reader;
    private final OpenIndexes indexes;
    private final RecentAnswers<Reference, ResolvedVersion> answers;

    public ArtifactReader(Artifacts artifacts, ContentReader reader, Path scratchFolder) {
        this.artifacts = artifacts;
        this.reader = reader;
        this.indexes = new OpenIndexes(reader, scratchFolder);
        this.answers = new RecentAnswers<>(artifacts::resolve, ResolvedVersion::cached);
    }

    /** For lists of versions and tags, which always ask the tracker. */
    public Artifacts artifacts() {
        return artifacts;
    }

    /** Returns the verified version that a reference names. An answer is reused for a second. */
    public ArtifactVersion resolve(Reference reference) throws AgentException, IOException {
        return answers.get(reference).version();
    }

    /** Opens the tree of a version, fetching its index if necessary. */
    public OpenTree open(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        TreeId id = TreeId.parse(version.tree());
        try {
            OpenIndexes.Lease lease = indexes.lease(id);
            TreeIndex index = lease.index();
            if (!index.body().toString().equals(version.body())
                    || index.totalFileBytes() != version.size()
                    || index.fileCount() != version.files()) {
                lease.close();
                throw new InvalidIndexException("its body, size or number of files differs from the signed version");
            }
            // A cached body is useless without its index, which therefore has to be evicted after it.
            return new OpenTree(version, lease, reader.retain(id.index()), reader);
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, version.reference());
        }
    }

    @Override
    public void close() {
        indexes.close();
    }
}
