package dev.fileswarm.agent.push;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.LeasedCopy;
import dev.fileswarm.agent.folder.working.TagComparison;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.tree.reuse.HeldTree;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the former versions that a push compares its folder with, and the files against which it makes its patch. Thread-safe. */
public record FormerVersions(Artifacts artifacts, HeldTrees held, IndexSource indexes)
        implements TagComparison.Versions {
    private static final Logger log = LoggerFactory.getLogger(FormerVersions.class);
    private static final int MAX_RECENT_VERSIONS = 100;

    /** Fetches the index of a version from the machines that have it. */
    public interface IndexSource {
        Path fetch(ArtifactVersion version) throws AgentException, IOException, InterruptedException;
    }

    /** The files stay readable until {@code lease} is closed. */
    record Base(HeldTree files, Closeable lease) {}

    /** The version that the tag points to; empty before its first push. */
    Optional<ArtifactVersion> formerVersion(PushTarget target) throws AgentException, IOException {
        try {
            return Optional.of(artifacts
                    .lookup()
                    .resolve(artifacts.withOwner(target.reference()), TagReading.NEWEST)
                    .version());
        } catch (AgentException e) {
            if (e.kind() == AgentException.Kind.NOT_FOUND) return Optional.empty();
            throw e;
        }
    }

    /** Prefers a served copy that is intact, since it need not be hashed. */
    Optional<Base> open(ArtifactVersion former, @Nullable String reusePath, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        Optional<LeasedCopy> served = held.copyOf(former.artifact(), former.number(), former.scope());
        if (reusePath == null || served.filter(LeasedCopy::hasAllLargeFiles).isPresent())
            return served.map(copy -> new Base(copy, copy::close));
        served.ifPresent(LeasedCopy::close);
        TreeIndex index = TreeIndex.open(indexes.fetch(former));
        return Optional.of(new Base(new ReusedFolder(index, Path.of(reusePath), progress), index::close));
    }

    @Override
    public Optional<Path> indexOf(ArtifactVersion version) throws IOException, InterruptedException {
        try {
            return Optional.of(indexes.fetch(version));
        } catch (AgentException | InvalidIndexException e) {
            log.info("cannot list {}: {}", version.reference(), e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public List<ArtifactVersion> recent(Reference artifact) throws AgentException, IOException {
        return artifacts.lookup().versions(artifact, MAX_RECENT_VERSIONS);
    }
}
