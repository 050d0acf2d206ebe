package dev.fileswarm.tracker.backup;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.store.StoreFormat;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.bson.RawBsonDocument;

/** A backup whose checksum has been verified. It stays open, so that a new backup under its name cannot change a restore. */
public final class BackupFile implements AutoCloseable {
    static final int VERSION = 1;
    static final int BUFFER_BYTES = 64 << 10;

    private final Path path;
    private final FileChannel channel;
    private final Map<String, String> files = new HashMap<>();
    private final RawBsonDocument identity;
    private final String takenAt;

    private BackupFile(Path path, FileChannel channel) throws IOException {
        this.path = path;
        this.channel = channel;
        List<Entry> shared = new ArrayList<>();
        takenAt = read(entry -> {
            if (entry.kind() == Entry.FILE) files.put(entry.name(), entry.text());
            else if (entry.name().equals(StoreIdentity.COLLECTION)) shared.add(entry);
        });
        identity = shared.stream()
                .map(Entry::document)
                .filter(document -> StoreIdentity.isIdentity(StoreIdentity.COLLECTION, document))
                .findFirst()
                .orElseThrow(this::damaged);
    }

    public static BackupFile open(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path);
        try {
            return new BackupFile(path, channel);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    public String cluster() {
        return StoreIdentity.of(identity).cluster().orElseThrow(this::damaged);
    }

    /** Fails for a backup of a store that a later release has migrated. */
    public void requireKnownFormat() {
        StoreFormat.requireKnown(StoreFormat.of(identity), path.toString());
    }

    /** The time of the backup, in ISO 8601. */
    public String takenAt() {
        return takenAt;
    }

    /** The text of a file of the data folder. */
    public Optional<String> file(String name) {
        return Optional.ofNullable(files.get(name));
    }

    RawBsonDocument identity() {
        return identity;
    }

    void forEachDocument(BiConsumer<String, RawBsonDocument> action) throws IOException {
        read(entry -> {
            if (entry.kind() == Entry.DOCUMENT) action.accept(entry.name(), entry.document());
        });
    }

    /** Reads the whole file, and returns the time of the backup. */
    private String read(Consumer<Entry> action) throws IOException {
        InputStream file = Channels.newInputStream(channel.position(0));
        try {
            readHeader(file);
            var in = new DataInputStream(new BufferedInputStream(new GZIPInputStream(file, BUFFER_BYTES)));
            Entry entry = Entry.readFrom(in);
            for (; entry.kind() != Entry.END; entry = Entry.readFrom(in)) action.accept(entry);
            // Reading past the end verifies gzip's checksum.
            if (in.read() != -1) throw damaged();
            return entry.name();
        } catch (EOFException | ZipException | UTFDataFormatException e) {
            throw damaged();
        }
    }

    private void readHeader(InputStream file) throws IOException {
        if (!readMagic(file))
            throw new BackupException(
                    path + " is not a tracker's backup; use a file that \"fileswarm tracker --backup\" wrote");
        int version = new DataInputStream(file).readUnsignedByte();
        if (version != VERSION)
            throw new BackupException(
                    "%s has backup format %d, but this tracker reads format %d; use the release that wrote it"
                            .formatted(path, version, VERSION));
    }

    static boolean readMagic(InputStream file) throws IOException {
        return new String(file.readNBytes(TrackerFile.BACKUP_MAGIC.length()), StandardCharsets.US_ASCII)
                .equals(TrackerFile.BACKUP_MAGIC);
    }

    private BackupException damaged() {
        return new BackupException(path + " is truncated or damaged; copy it again, or use an earlier backup");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
