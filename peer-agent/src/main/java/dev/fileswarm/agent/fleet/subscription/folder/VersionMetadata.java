package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.artifact.Proofs;
import dev.fileswarm.agent.artifact.VersionProof;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.staging.Spare;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.folder.working.SubscribedFolders;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index, cut list and signed record of one version in a subscribed folder. Every reader verifies them, so a switch does not wait
 * until they are durable.
 */
public record VersionMetadata(Path path) {
    private static final Logger log = LoggerFactory.getLogger(VersionMetadata.class);
    private static final int MAX_RECORD_BYTES = 1 << 20;

    public static VersionMetadata of(Path folder, long number) {
        return new VersionMetadata(parentIn(folder).resolve("v" + number));
    }

    /** Implements {@link SubscribedFolders}. It verifies nothing, since the result only causes warnings. */
    public static Optional<SubscribedFolders.Found> describe(Path folder) {
        try {
            FolderRecord state = SubscribedFolder.read(folder).orElse(null);
            if (state == null) return Optional.empty();
            boolean isPrivate = false;
            for (FolderRecord.Version version : state.versions())
                isPrivate |= of(folder, version.number())
                        .readRecord()
                        .filter(proof -> proof.described().scope().isPrivate())
                        .isPresent();
            return Optional.of(new SubscribedFolders.Found(state.artifact(), isPrivate));
        } catch (AgentException | IOException e) {
            return Optional.empty();
        }
    }

    static Spare spareIn(Path folder) {
        return new Spare(parentIn(folder).resolve("spare"));
    }

    private static Path parentIn(Path folder) {
        return folder.resolve(SubscribedFolder.OWN_FOLDER, "metadata");
    }

    /** Deletes the metadata of versions that are gone. */
    static void deleteOrphans(SubscribedFolder folder, boolean keepsSpare) throws IOException {
        if (!Files.isDirectory(parentIn(folder.path()), LinkOption.NOFOLLOW_LINKS)) return;
        Set<Path> needed = folder.state().versions().stream()
                .map(version -> of(folder.path(), version.number()).path())
                .collect(Collectors.toSet());
        try (DirectoryStream<Path> children = Files.newDirectoryStream(parentIn(folder.path()))) {
            for (Path child : children) {
                if (!needed.contains(child)
                        && !(keepsSpare && child.equals(spareIn(folder.path()).path())))
                    Folders.deleteEvenIfReadOnly(child);
            }
        }
    }

    Path index() {
        return path.resolve("index");
    }

    Path cutList() {
        return path.resolve("cuts");
    }

    Path recordFile() {
        return path.resolve("record.json");
    }

    boolean hasIndexOf(TreeId tree) throws IOException {
        return Files.isRegularFile(index()) && IndexSeal.isIndexOf(tree, index());
    }

    /** Empty if the record is missing, damaged or forged. */
    public Optional<VersionProof> verifiedRecord(Reference version, Proofs proofs) {
        try {
            Optional<VersionProof> stored = readRecord();
            if (stored.isPresent()) proofs.verify(version, stored.get());
            return stored;
        } catch (AgentException | IOException e) {
            log.info("{} is not used: {}", recordFile(), e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<VersionProof> readRecord() throws IOException {
        if (!Files.isRegularFile(recordFile()) || Files.size(recordFile()) > MAX_RECORD_BYTES) return Optional.empty();
        return Json.parse(new String(Files.readAllBytes(recordFile()), StandardCharsets.UTF_8), VersionProof.class);
    }

    /**
     * Writes the files that are missing or differ. Fails if the subscribed folder is gone: creating it again would hide a missing disk.
     *
     * @param sources the index, and then the cut list if there is one
     */
    void write(List<MetadataSource> sources, Optional<VersionProof> proof) throws IOException, InterruptedException {
        Path parent = Objects.requireNonNull(path.getParent());
        for (Path folder : List.of(parent, path)) {
            if (!Files.isDirectory(folder)) Files.createDirectory(folder);
        }
        sources.getFirst().copyTo(index());
        if (proof.isPresent() && !proof.equals(readRecord())) {
            Path next = path.resolve("next");
            Files.deleteIfExists(next);
            DurableFiles.renameUnsynced(Files.writeString(next, Json.text(proof.get())), recordFile());
        }
        if (sources.size() > 1) sources.getLast().copyTo(cutList());
    }

    void sync() throws IOException {
        for (Path file : List.of(index(), cutList(), recordFile())) {
            if (Files.exists(file)) SteadyFile.sync(file);
        }
        DurableFiles.syncFolder(path);
    }

    void delete() throws IOException {
        if (Files.exists(path)) Folders.deleteRecursively(path);
    }
}
