package dev.fileswarm.agent.gateway.hub;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.sharing.tree.share.StoredTrees;
import dev.fileswarm.agent.tracker.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The versions of an import's artifact that this machine still has as snapshots, newest first. */
record EarlierImports(List<Snapshot> snapshots) {
    /** A version, and the folder with its files. */
    record Snapshot(ArtifactVersion version, Path folder) {
        boolean has(HubFile file) {
            return Files.isRegularFile(folder.resolve(file.path()));
        }
    }

    /** Looks up the versions of {@code OWNER/NAME}, which need not exist. */
    static EarlierImports find(TreesService trees, Path storeFolder, String artifact)
            throws AgentException, IOException, InterruptedException {
        List<ArtifactVersion> versions;
        try {
            versions = trees.versions(artifact, Provenance.MAX_SEARCHED_VERSIONS);
        } catch (AgentException e) {
            if (!e.code().equals(ProblemCode.ARTIFACT_NOT_FOUND)) throw e;
            versions = List.of();
        }
        if (versions.isEmpty()) return new EarlierImports(List.of());
        ArtifactVersion newest = versions.getFirst();
        Map<Long, Path> folders = StoredTrees.snapshots(storeFolder, newest.owner() + "/" + newest.name());
        return new EarlierImports(versions.stream()
                .flatMap(version ->
                        Stream.ofNullable(folders.get(version.number())).map(folder -> new Snapshot(version, folder)))
                .toList());
    }

    Optional<Snapshot> ofCommit(HubRepository repository, String commit) {
        return snapshots.stream()
                .filter(snapshot -> Provenance.isImportOf(snapshot.version(), repository, commit))
                .findFirst();
    }

    /** The folders to search for a commit's files. Each candidate file is hashed, so only the two likeliest count. */
    List<Path> likeliestFor(HubRepository repository, String commit) {
        return Stream.concat(
                        ofCommit(repository, commit).stream(),
                        snapshots.stream().limit(1))
                .map(Snapshot::folder)
                .distinct()
                .toList();
    }
}
