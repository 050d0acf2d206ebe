package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.RecordFolder;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.StoredJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** The records of a home's watches, one for each tag.  */
final class WatchStore {
    private final Path folder;
    private final RecordFolder<WatchRecord> records;

    WatchStore(Path storeFolder) {
        this.folder = StoreFile.WATCHES.in(storeFolder);
        this.records = RecordFolder.strict(folder, WatchRecord.class);
    }

    /** Leaves a record that is damaged, or of a later release, as it is, and reports it. */
    List<WatchRecord> load(Consumer<String> problems) throws IOException {
        List<WatchRecord> loaded = new ArrayList<>();
        for (String name : records.names()) {
            try {
                Path file = records.fileOf(name);
                WatchRecord record = StoredJson.read(file, WatchRecord.class);
                if (record.format() != WatchRecord.FORMAT) throw new IOException(file + " is of a later release");
                loaded.add(record);
            } catch (IOException e) {
                problems.accept("a folder is no longer watched, because " + e.getMessage());
            }
        }
        return loaded;
    }

    void save(WatchRecord record) throws IOException {
        records.write(nameOf(record), record);
    }

    void delete(WatchRecord record) throws StoreException {
        try {
            records.delete(nameOf(record));
        } catch (IOException e) {
            throw StoreException.of(e, "end the watch in", folder);
        }
    }

    private static String nameOf(WatchRecord record) {
        byte[] tag = record.settings().target().toString().getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(tag).toString();
    }
}
