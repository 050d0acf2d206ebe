package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.BodyCheck;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.ProvenFiles;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.staging.BlockHashRepair;
import dev.fileswarm.agent.content.tree.staging.StagedTree;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds downloaded trees to the {@link SharedTrees}, so that this peer keeps serving them. Thread-safe. */
public final class TreeSeeder {
    private static final Logger log = LoggerFactory.getLogger(TreeSeeder.class);

    private final SharedTrees trees;

    public TreeSeeder(SharedTrees trees) {
        this.trees = trees;
    }

    /** Fills the block hashes and identities of a new copy, and its manifest if it has a body. */
    private interface HashSource {
        void fill(ServedCopyFolder into) throws IOException, InterruptedException;
    }

    /** Stops serving a copy that was deleted from the target, which would claim chunks that the new download has yet to fetch. */
    public void forgetDeleted(Path target) {
        if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) forget(target);
    }

    /** Stops serving the copy that was downloaded to the target. */
    public void forget(Path target) {
        forget(target, _ -> true);
    }

    /** The same for the copies whose records meet a condition. */
    public void forget(Path target, Predicate<ServedCopy> condition) {
        Path parent = target.getParent();
        if (parent == null) return;
        Path name = RealPaths.asListed(target).getFileName();
        Predicate<ServedCopy> hasName =
                copy -> copy.isDownloaded() && Path.of(copy.path()).endsWith(name);
        trees.at(RealPaths.ofOrSame(parent).resolve(name), hasName.and(condition))
                .forEach(trees::remove);
    }

    /** Whether the user has withdrawn the copy at the target, and it has not been served since. */
    public boolean isWithdrawn(TreeId tree, Path target) {
        return trees.withdrawals().contains(tree, RealPaths.ofOrSame(target));
    }

    /** Serves a tree that has just been downloaded, without hashing it again. */
    public void seed(
            TreeArrival arrival,
            StagedTree staged,
            ChunkSet edges,
            Optional<Manifest> manifest,
            Optional<PatchFile> patch)
            throws InterruptedException {
        // The staged chunks also have the bytes of the neighbours that the user has edited.
        LocalBytes fetched = file -> Stream.of((into, offset) -> staged.read(into, file.bodyOffset() + offset));
        add(arrival, patch, fetched, into -> {
            Files.copy(staged.metadata().blockHashes(), into.metadata().blockHashes());
            Files.copy(staged.metadata().identities(), into.metadata().identities());

            if (manifest.isEmpty()) return;
            into.edges(manifest.get().content()).store(edges, staged::read);
            into.writeManifest(manifest.get());
        });
    }

    /** Serves an existing folder that equals the whole tree. Its blocks are hashed, unless it is served already. Returns whether they were. */
    public boolean adopt(TreeArrival arrival, HashProgress progress) throws InterruptedException {
        if (isServed(arrival.request().id(), RealPaths.ofOrSame(arrival.target()))) return false;
        add(
                arrival,
                Optional.empty(),
                LocalBytes.NONE,
                into -> hash(arrival.request().id(), arrival.index(), arrival.target(), into, progress));
        return true;
    }

    private boolean isServed(TreeId id, Path root) {
        return trees.all().stream()
                .filter(tree -> tree.copy().tree().equals(id) && tree.root().equals(root))
                .anyMatch(
                        tree -> tree.copy().chunks().isComplete() && tree.held().isComplete());
    }

    /** Writes all files of a version to a path that does not exist, durably. */
    public interface SnapshotFiles {
        void write(Path target) throws AgentException, IOException, InterruptedException;
    }

    /** Serves an existing version from a new snapshot, after verifying that against the version's body. */
    public void addSnapshot(
            ArtifactVersion version,
            Path indexFile,
            List<MetadataSource> checkpoint,
            SnapshotFiles files,
            HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        ServedCopyFolder folder = trees.createFolder(version.scope().isPrivate());
        try (TreeIndex index =
                TreeIndex.open(Files.copy(indexFile, folder.metadata().index()))) {
            files.write(folder.snapshot());
            hash(version.tree(), index, folder.snapshot(), folder, progress);
            Files.copy(folder.metadata().identities(), folder.snapshotIdentities());
            if (version.tree().isChange()) folder.addCheckpoint(checkpoint);
            folder.markAccountedFor();
            folder.sync();
            trees.add(ServedCopy.rebuilt(version, folder.snapshot()), folder, null);
        } finally {
            if (trees.servedFrom(folder).isEmpty()) folder.delete();
        }
    }

    /** Fails unless the files are those of the tree. */
    private static void hash(TreeId tree, TreeIndex index, Path root, ServedCopyFolder into, HashProgress progress)
            throws IOException, InterruptedException {
        recordIdentities(index, root, into.metadata()); // before hashing, so that a later change is noticed
        try (BlockHashFile hashes = BlockHashFile.open(into.metadata().blockHashes())) {
            hashFiles(index, root, hashes, progress);
            if (tree.isChange()) BodyCheck.verify(index, root, hashes, PathFilter.ALL, new ProvenFiles(), progress);
            else into.writeManifest(hashes.manifest(index.body()));
        }
    }

    static void hashFiles(TreeIndex index, Path root, BlockHashFile into, HashProgress progress)
            throws IOException, InterruptedException {
        ChunkSet all = ChunkSet.all(index.body().chunkCount());
        BlockHashRepair.compute(
                into, index.body(), all, (buffer, offset) -> readBody(index, root, buffer, offset), progress);
    }

    /** The download has succeeded at this point, so a failure to seed, as with a full home, is only logged. */
    private void add(TreeArrival arrival, Optional<PatchFile> patch, LocalBytes fetched, HashSource hashes)
            throws InterruptedException {
        ServedCopyFolder folder = null;
        try {
            folder = trees.createFolder(arrival.request().scope().isPrivate());
            TreeMetadata metadata = folder.metadata();
            Placement.linkOrCopy(arrival.indexFile(), metadata.index());
            metadata.writeRootPath(arrival.index().rootPath());
            Path cutList = arrival.cutList();
            if (cutList != null && Files.exists(cutList)) Placement.linkOrCopy(cutList, metadata.cuts());
            boolean hasBody = !arrival.request().id().isChange();
            ContentId body = hasBody
                    ? arrival.index().body()
                    : arrival.request().id().standInForBody(arrival.request().size());
            ChunkSet held = hasBody
                    ? arrival.present().chunksWithin(arrival.index())
                    : ChunkSet.all(body.chunkCount())
                            .filter(_ -> arrival.present().selectsAll());
            hashes.fill(folder);
            if (!hasBody) folder.addCheckpoint(arrival.checkpoint());
            if (arrival.request().hardLinks() != null) dropChangeTimes(arrival.index(), metadata);
            if (patch.isPresent()) folder.addPatch(patch.get());
            Optional<TreeArrival.Caching> caching = arrival.caching().get();
            boolean isCached = caching.isPresent() && arrival.isWhole() && hasBody;
            if (isCached) Files.createDirectory(folder.cache());
            else if (caching.isPresent()) new OriginalsCollector(trees, arrival, caching.get()).collect();
            boolean isWholeVersion =
                    arrival.request().hardLinks() != null && arrival.present().selectsAll();
            if (isWholeVersion) folder.syncExceptManifest();
            else folder.sync();
            trees.add(
                    ServedCopy.downloaded(
                            arrival.request(),
                            body,
                            Files.exists(metadata.cuts()),
                            RealPaths.ofOrSame(arrival.target()),
                            held),
                    folder,
                    arrival.event());
            ServedCopyFolder added = folder;
            folder = null;
            if (isCached)
                new CacheFiller(trees)
                        .fill(
                                added,
                                arrival.index().fileCount(),
                                /* afresh= */ false,
                                caching.orElseThrow().edited().or(fetched));
        } catch (IOException | UncheckedIOException e) {
            log.warn("{} is not served to other peers: {}", arrival.target(), e.toString());
        } finally {
            if (folder != null) folder.delete();
        }
    }

    private static void dropChangeTimes(TreeIndex index, TreeMetadata metadata) throws IOException {
        try (FileIdentityTable identities = FileIdentityTable.open(metadata.identities())) {
            for (int number = 0; number < index.fileCount(); number++) {
                Optional<FileIdentity> identity = identities.get(number);
                if (identity.isPresent()) identities.put(number, identity.get().withoutChangeTime());
            }
        }
    }

    private static void recordIdentities(TreeIndex index, Path root, TreeMetadata metadata) throws IOException {
        try (FileIdentityTable identities = FileIdentityTable.open(metadata.identities())) {
            for (TreeEntry.File file : index.files()) {
                Path path = BodyRange.locate(index, root, file);
                identities.put(file.number(), FileIdentity.of(path, LinkOption.NOFOLLOW_LINKS));
            }
        }
    }

    static void readBody(TreeIndex index, Path root, ByteBuffer into, long offset) throws IOException {
        BodyRange.read(index, offset, into, (file, fileOffset, part) -> {
            SteadyFile.readOnce(BodyRange.locate(index, root, file), part, fileOffset);
        });
    }
}
