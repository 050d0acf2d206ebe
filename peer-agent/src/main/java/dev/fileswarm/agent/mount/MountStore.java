package dev.fileswarm.agent.mount;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.store.RecordFolder;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.service.mount.MountRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** The records of a home's mounts. Beside each lies a folder with the index of its version, so that it needs no other machine to come back. */
public final class MountStore {
    private static final int FORMAT = 1;

    /**
     * @param request with the version that the mount has shown last
     * @param ownsFolder whether the mount has created its folder, which then exists only while it is mounted
     */
    record Stored(int format, MountRequest request, boolean ownsFolder) {
        Stored(MountRequest request, boolean ownsFolder) {
            this(FORMAT, request, ownsFolder);
        }
    }

    private final Path folder;
    private final RecordFolder<Stored> records;

    public MountStore(Path storeFolder) {
        this.folder = StoreFile.MOUNTS.in(storeFolder);
        this.records = RecordFolder.strict(folder, Stored.class);
    }

    /** The mounts of a home whose agent need not be running, sorted by path. */
    public List<MountRequest> requests() throws IOException {
        return load(_ -> {}).stream().map(Stored::request).toList();
    }

    /** Leaves a record that is damaged, or of a later release, as it is, and reports it. */
    List<Stored> load(Consumer<String> problems) throws IOException {
        List<Stored> loaded = new ArrayList<>();
        for (String name : records.names()) {
            try {
                Stored stored = StoredJson.read(records.fileOf(name), Stored.class);
                if (stored.format() != FORMAT) throw new IOException(records.fileOf(name) + " is of another release");
                loaded.add(stored);
            } catch (IOException e) {
                problems.accept("a folder is no longer mounted, because " + e.getMessage());
            }
        }
        loaded.sort(Comparator.comparing(stored -> stored.request().path()));
        return loaded;
    }

    void save(Stored stored, Path index) throws IOException {
        TreeMetadata kept = metadataOf(stored.request());
        PrivateFiles.createFolder(kept.folder());
        Path draft = kept.folder().resolve("next");
        Files.deleteIfExists(draft);
        Placement.linkOrCopy(index, draft);
        DurableFiles.rename(draft, kept.index());
        records.write(nameOf(stored.request()), stored);
    }

    TreeMetadata metadataOf(MountRequest request) {
        return new TreeMetadata(folder.resolve(nameOf(request)));
    }

    void delete(MountRequest request) throws IOException {
        records.delete(nameOf(request));
        Folders.deleteRecursively(metadataOf(request).folder());
    }

    private static String nameOf(MountRequest request) {
        return UUID.nameUUIDFromBytes(request.path().getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
