package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.byid.FileOrigin;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.push.ChainReader;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives readers and writers the changes, the checkpoints and the files of versions that are changes. Thread-safe. */
@NullMarked
public final class ChainVersions implements ChainReader {
    private static final Logger log = LoggerFactory.getLogger(ChainVersions.class);
    private static final long SPARE_CHECKPOINT_TIMEOUT_SECONDS = 1;

    private final TreeIndexes indexes;
    private final ChainIndexes derived;
    private final Transfers transfers;
    private final FileHashes hashes;

    ChainVersions(TreeIndexes indexes, ChainIndexes derived, Transfers transfers, FileHashes hashes) {
        this.indexes = indexes;
        this.derived = derived;
        this.transfers = transfers;
        this.hashes = hashes;
    }

    @Override
    public Change changeOf(ArtifactVersion version) throws AgentException, IOException {
        return derived.changeOf(requestOf(version));
    }

    @Override
    public Path entriesOf(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        return version.tree().isChange()
                ? indexes.deriveUnchecked(requestOf(version))
                : indexes.fetchIfAvailable(version);
    }

    @Override
    public ChainPosition checkpointAt(ArtifactVersion version)
            throws AgentException, IOException, InterruptedException {
        TreeRequest tree = requestOf(version);
        return derived.checkpointAt(tree, indexes.briefFetch(tree, TreeIndexes.OPTIONAL_INDEX_TIMEOUT_SECONDS));
    }

    /** The contents of a change's checkpoint, of which only the annex may be missing. None for a version with a body. */
    public List<MetadataSource> requireCheckpoint(ArtifactVersion version)
            throws AgentException, IOException, InterruptedException {
        if (!version.tree().isChange()) return List.of();
        ChainPosition.Checkpoint checkpoint = changeOf(version).position().checkpoint();
        List<MetadataSource> found = contentsOf(checkpoint, version);
        if (!found.isEmpty() && found.getFirst().content().equals(checkpoint.index())) return found;
        throw ErrorCode.NO_SOURCE.exception(
                "no machine that is online has the checkpoint of " + version.reference(), "");
    }

    /** The contents of a change's checkpoint that are cached, or that a peer sends at once. None for a version with a body. */
    public List<MetadataSource> checkpointOf(TreeRequest version, boolean mayFetch) throws InterruptedException {
        ChainPosition.Checkpoint checkpoint = findCheckpoint(version);
        return checkpoint == null ? List.of() : contentsOf(checkpoint, version, mayFetch);
    }

    @Override
    public List<MetadataSource> contentsOf(ChainPosition.Checkpoint checkpoint, ArtifactVersion version)
            throws InterruptedException {
        return contentsOf(
                checkpoint,
                TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ true),
                /* mayFetch= */ true);
    }

    private List<MetadataSource> contentsOf(ChainPosition.Checkpoint checkpoint, TreeRequest version, boolean mayFetch)
            throws InterruptedException {
        List<MetadataSource> found = new ArrayList<>();
        for (ContentId content : checkpoint.contents()) {
            try {
                Path file = derived.fileOf(
                        content,
                        version.scope(),
                        mayFetch ? indexes.briefFetch(version, SPARE_CHECKPOINT_TIMEOUT_SECONDS) : (_, _) -> {});
                if (Files.exists(file)) found.add(new MetadataSource(content, file));
            } catch (AgentException | IOException e) {
                log.info("The checkpoint of {} is not served: {}", version.reference(), e.getMessage());
            }
        }
        return found;
    }

    /** Null if the version has a body, or if its change is out of reach. */
    private ChainPosition.@Nullable Checkpoint findCheckpoint(TreeRequest version) {
        try {
            return version.id().isChange()
                    ? derived.changeOf(version).position().checkpoint()
                    : null;
        } catch (AgentException | IOException e) {
            log.info("The checkpoint of {} is unknown: {}", version.reference(), e.getMessage());
            return null;
        }
    }

    /** Where the files of any version are looked for by their ids. */
    public FileOrigin originOf(TreeRequest version) {
        if (!version.id().isChange())
            return new FileOrigin(
                    version.artifact(), version.scope(), version.id().index());
        ChainPosition.Checkpoint checkpoint = findCheckpoint(version);
        // Only a checkpoint without an annex is a version that other machines may hold with its body.
        return new FileOrigin(
                version.artifact(),
                version.scope(),
                checkpoint == null || checkpoint.annex() != null ? null : checkpoint.index());
    }

    /** Begins to fetch the files of a version that is a change. */
    FileFetch fetchFiles(TreeDownload download) {
        return fetchFiles(originOf(download.tree()), download.options());
    }

    public FileFetch fetchFiles(FileOrigin origin, FetchOptions options) {
        return new FileFetch(transfers, hashes, origin, options);
    }

    private static TreeRequest requestOf(ArtifactVersion version) throws AgentException {
        return TreeDownload.of(version, FetchOptions.DEFAULT).tree();
    }
}
