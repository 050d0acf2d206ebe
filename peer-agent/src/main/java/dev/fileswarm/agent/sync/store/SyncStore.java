package dev.fileswarm.agent.sync.store;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.store.RecordFolder;
import dev.fileswarm.agent.content.store.StoredJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The records of a home's syncs, one for each tag. Beside each lies a folder of the same name, for its table and its checkpoints. */
@NullMarked
public final class SyncStore {
    private final Path folder;
    private final RecordFolder<SyncRecord> records;

    public SyncStore(Path storeFolder) {
        this.folder = StoreFile.SYNCS.in(storeFolder);
        this.records = RecordFolder.strict(folder, SyncRecord.class);
    }

    /** Leaves a record that is damaged, or of a later release, as it is, and reports it. */
    public List<SyncRecord> load(Consumer<String> problems) throws IOException {
        List<SyncRecord> loaded = new ArrayList<>();
        for (String name : records.names()) {
            try {
                Path file = records.fileOf(name);
                SyncRecord record = StoredJson.read(file, SyncRecord.class);
                if (record.format() != SyncRecord.FORMAT) throw new IOException(file + " is of another release");
                loaded.add(record);
            } catch (IOException e) {
                problems.accept("a folder is no longer synced, because " + e.getMessage());
            }
        }
        return loaded;
    }

    public void save(SyncRecord record) throws IOException {
        records.write(nameOf(record), record);
    }

    /** Creates the folder. It is private, since the table has the user's paths. */
    public Path folderOf(SyncRecord record) throws IOException {
        Path own = folder.resolve(nameOf(record));
        PrivateFiles.createFolder(own);
        return own;
    }

    void deleteRecord(SyncRecord record) throws IOException {
        records.delete(nameOf(record));
    }

    /** Deletes the record and its folder. */
    public void delete(SyncRecord record) throws IOException {
        deleteRecord(record);
        Folders.deleteRecursively(folder.resolve(nameOf(record)));
    }

    private static String nameOf(SyncRecord record) {
        return UUID.nameUUIDFromBytes(record.target().toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
