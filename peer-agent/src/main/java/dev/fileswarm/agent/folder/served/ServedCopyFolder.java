package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.protocol.content.ContentId;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folder in the home that belongs to one {@link ServedCopy}: its record, its {@link TreeMetadata}, its manifest, its patch, and a snapshot. */
public record ServedCopyFolder(Path path) {

    private static final Logger log = LoggerFactory.getLogger(ServedCopyFolder.class);
    private static final String PATCH = "patch";
    private static final String PATCH_MANIFEST = "patch-manifest";
    private static final String PATCH_ID = "patch-id";

    public static ServedCopyFolder create(Path storeFolder, boolean isPrivate) throws IOException {
        StoreFile trees = isPrivate ? StoreFile.PRIVATE_TREES : StoreFile.PUBLIC_TREES;
        Path parent = Files.createDirectories(trees.in(storeFolder));
        return new ServedCopyFolder(Files.createTempDirectory(parent, ""));
    }

    /** All folders in a store, with or without a record. */
    static List<ServedCopyFolder> list(Path storeFolder) throws IOException {
        List<ServedCopyFolder> folders = new ArrayList<>();
        for (StoreFile trees : List.of(StoreFile.PUBLIC_TREES, StoreFile.PRIVATE_TREES)) {
            if (!Files.isDirectory(trees.in(storeFolder))) continue;
            try (Stream<Path> children = Files.list(trees.in(storeFolder))) {
                children.map(ServedCopyFolder::new).forEach(folders::add);
            }
        }
        return folders;
    }

    /**
     * Makes the folder describe a copy. A folder without any record is the leftover of an interrupted push or removal. Every save and
     * every update waits for this call, so it does not sync the folder. After a power cut, a push still has its pending record.
     */
    void save(ServedCopy copy) throws IOException {
        if (pending().equals(Optional.of(copy))) {
            DurableFiles.renameUnsynced(pendingFile(), recordFile());
        } else {
            DurableFiles.writeRevertible(recordFile(), StoredJson.text(copy));
            Files.deleteIfExists(pendingFile());
        }
    }

    /** Durably records a copy whose version is about to be published. */
    public void savePending(ServedCopy copy) throws IOException {
        DurableFiles.write(pendingFile(), StoredJson.text(copy));
    }

    /** Takes the copy out of service until {@code PushRecovery} has seen it. */
    void revertToPending() throws IOException {
        DurableFiles.renameUnsynced(recordFile(), pendingFile());
    }

    Optional<ServedCopy> pending() throws IOException {
        return Files.exists(pendingFile())
                ? StoredJson.readIfIntact(pendingFile(), ServedCopy.class)
                : Optional.empty();
    }

    Instant pendingSince() throws IOException {
        return Files.getLastModifiedTime(pendingFile()).toInstant();
    }

    private Path pendingFile() {
        return path.resolve("pending.json");
    }

    boolean hasRecord() {
        return !Files.notExists(recordFile());
    }

    ServedCopy load() throws IOException {
        return StoredJson.read(recordFile(), ServedCopy.class);
    }

    /** Deletes the records first, so that a half-deleted folder is never served. After a failure, the next start tries again. */
    public void delete() {
        try {
            if (Files.isDirectory(path)) {
                Files.deleteIfExists(pendingFile());
                Files.deleteIfExists(recordFile());
            }
            Folders.deleteRecursively(path);
        } catch (DirectoryNotEmptyException e) {
            // On Windows and FUSE, a deleted file keeps its name while a reader has it open.
            log.info("{} is still in use, and is deleted at the next start", path);
        } catch (IOException e) {
            log.warn("cannot delete {}: {}", path, e.toString());
        }
    }

    private Path recordFile() {
        return path.resolve("copy.json");
    }

    FileTime savedAt() throws IOException {
        return Files.getLastModifiedTime(recordFile());
    }

    /** The tree with which release 0.6.0 or earlier last began to overwrite this copy. A finished update deleted this folder. */
    Optional<String> begunUpdate() throws IOException {
        Path file = path.resolve("begun-updates");
        return Files.exists(file) ? Files.readAllLines(file).reversed().stream().findFirst() : Optional.empty();
    }

    /** Whether the working copy at the copy's path has taken this copy into account, or needs not. */
    boolean isAccountedFor() {
        return Files.exists(accountedFile());
    }

    void markAccountedFor() throws IOException {
        Files.write(accountedFile(), new byte[0]);
    }

    private Path accountedFile() {
        return path.resolve("accounted");
    }

    public TreeMetadata metadata() {
        return new TreeMetadata(path);
    }

    /** The folder of the {@link PushCache}. */
    Path cache() {
        return path.resolve("cache");
    }

    /** Where release 0.10.0 has kept the originals of a partial download. */
    public Path originals() {
        return path.resolve("originals");
    }

    /** Links the contents of a chain's checkpoint into this folder. They are not synced, and are verified before they are served. */
    public void addCheckpoint(List<MetadataSource> contents) throws IOException {
        Folders.deleteRecursively(checkpointFolder());
        Files.createDirectory(checkpointFolder());
        for (MetadataSource content : contents)
            Placement.linkOrCopy(
                    content.file(), checkpointFolder().resolve(content.content().toString()));
    }

    List<MetadataSource> checkpoint() {
        File[] files = checkpointFolder().toFile().listFiles((_, name) -> name.matches("[0-9a-f]{64}-[1-9][0-9]{0,9}"));
        return Stream.of(files == null ? new File[0] : files)
                .map(file -> new MetadataSource(ContentId.parse(file.getName()), file.toPath()))
                .toList();
    }

    private Path checkpointFolder() {
        return path.resolve("checkpoint");
    }

    EdgeChunks edges(ContentId body) {
        return new EdgeChunks(path.resolve("edges"), body.layout());
    }

    public Path snapshot() {
        return path.resolve("snapshot");
    }

    /** Whether a power cut may have damaged the snapshot. See {@code SnapshotFlush}. */
    public boolean isUnflushed() {
        return Files.exists(unflushedFile());
    }

    /** Durable with the next {@link #sync}. */
    public void markUnflushed() throws IOException {
        Files.write(unflushedFile(), new byte[0]);
    }

    public void markFlushed() throws IOException {
        DurableFiles.delete(unflushedFile());
    }

    private Path unflushedFile() {
        return path.resolve("unflushed");
    }

    /** The identities of the snapshot's files. Those of the metadata stay the source's, for the next push to compare with. */
    public Path snapshotIdentities() {
        return path.resolve("snapshot-identities");
    }

    /** A partial download has too few block hashes to compute the manifest from, so every copy stores it. */
    public void writeManifest(Manifest manifest) throws IOException {
        Files.write(
                manifestFile(), manifest.slice(0, manifest.content().layout().chunkCount()));
    }

    /** Repairs a damaged manifest, if the copy has all block hashes. */
    Manifest readManifest(ContentId body) throws IOException {
        try {
            return Manifests.prove(body, Files.readAllBytes(manifestFile()));
        } catch (UnprovenException e) {
            try (BlockHashFile hashes = BlockHashFile.openReadOnly(metadata().blockHashes())) {
                Manifest manifest = hashes.manifest(body);
                writeManifest(manifest);
                return manifest;
            } catch (IOException unrepaired) {
                throw new IOException(manifestFile() + " is damaged", unrepaired);
            }
        }
    }

    /** Links a patch into this folder, durably. Its id is written last. */
    public void addPatch(PatchFile patch) throws IOException {
        ContentId content = patch.manifest().content();
        try {
            if (!Placement.tryLink(path.resolve(PATCH), patch.file())) Files.copy(patch.file(), path.resolve(PATCH));
            SteadyFile.sync(path.resolve(PATCH));
            Files.write(
                    path.resolve(PATCH_MANIFEST),
                    patch.manifest().slice(0, content.layout().chunkCount()));
            Files.writeString(path.resolve(PATCH_ID), content.toString());
        } catch (IOException e) {
            deletePatch();
            throw e;
        }
    }

    /** Empty if the copy has no patch, or a crash has damaged its id or manifest. */
    public Optional<PatchFile> patch() {
        if (!Files.exists(path.resolve(PATCH))) return Optional.empty();
        try {
            ContentId content = ContentId.parse(Files.readString(path.resolve(PATCH_ID)));
            if (Files.size(path.resolve(PATCH)) != content.sizeBytes()) return Optional.empty();
            return Optional.of(new PatchFile(
                    path.resolve(PATCH), Manifests.prove(content, Files.readAllBytes(path.resolve(PATCH_MANIFEST)))));
        } catch (IOException | UnprovenException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public void deletePatch() throws IOException {
        for (String name : List.of(PATCH_ID, PATCH_MANIFEST, PATCH)) Files.deleteIfExists(path.resolve(name));
    }

    /** Makes the metadata durable, before the record refers to it. */
    public void sync() throws IOException {
        if (Files.exists(manifestFile())) SteadyFile.sync(manifestFile());
        syncExceptManifest();
    }

    /** Enough for a copy with all block hashes: {@link #readManifest} proves the manifest, and computes it again after a power cut. */
    void syncExceptManifest() throws IOException {
        for (Path file :
                List.of(metadata().index(), metadata().blockHashes(), metadata().identities())) {
            SteadyFile.sync(file);
        }
        for (Path optional : List.of(metadata().cuts(), snapshotIdentities())) {
            if (Files.exists(optional)) SteadyFile.sync(optional);
        }
        if (Files.exists(metadata().standIns()))
            DurableFiles.syncFolder(metadata().standIns());
        DurableFiles.syncFolder(path);
    }

    private Path manifestFile() {
        return path.resolve("manifest");
    }
}
