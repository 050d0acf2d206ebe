package dev.fileswarm.tracker.backup;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.platform.FileAccess;
import dev.fileswarm.tracker.shared.DurableFiles;
import dev.fileswarm.tracker.store.StoreFormat;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.bson.RawBsonDocument;

/** Writes a private backup file, which gets its name only when it is complete and durable. */
public final class BackupWriter implements AutoCloseable {
    static final String PARTIAL_SUFFIX = ".partial-backup";

    private final Path partial;
    private final FileChannel channel;
    private DataOutputStream out;
    private Optional<String> cluster = Optional.empty();
    private int format;

    public BackupWriter(Path folder) throws IOException {
        partial = Files.createTempFile(
                folder, ".", PARTIAL_SUFFIX, FileAccess.current().privateFile());
        FileAccess.current().keepPrivate(partial);
        channel = FileChannel.open(partial, StandardOpenOption.WRITE);
        try {
            out = writeHeader(channel);
        } catch (IOException e) {
            channel.close();
            Files.delete(partial);
            throw e;
        }
    }

    private static DataOutputStream writeHeader(FileChannel channel) throws IOException {
        OutputStream file = Channels.newOutputStream(channel);
        file.write(TrackerFile.BACKUP_MAGIC.getBytes(StandardCharsets.US_ASCII));
        file.write(BackupFile.VERSION);
        return new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(file, BackupFile.BUFFER_BYTES)));
    }

    /** Discards everything that was added. */
    void startOver() throws IOException {
        out = writeHeader(channel.truncate(0));
        cluster = Optional.empty();
    }

    public void addDocument(String collection, RawBsonDocument document) {
        // Each tracker admits its operator token when it starts, so a restore could only revive a replaced one.
        if (collection.equals("tokens") && !document.isString("peer")) return;
        if (StoreIdentity.isIdentity(collection, document)) {
            format = StoreFormat.of(document);
            cluster = StoreIdentity.of(document).cluster();
        }
        add(new Entry(Entry.DOCUMENT, collection, document.getByteBuffer().asNIO()));
    }

    public void addFile(String name, String text) {
        add(new Entry(Entry.FILE, name, StandardCharsets.UTF_8.encode(text)));
    }

    /** The id of the cluster whose identity was added. */
    public Optional<String> cluster() {
        return cluster;
    }

    /** Completes the file. It may replace an earlier backup of the same cluster or an empty file, but nothing else. */
    public void commit(Path target, Instant takenAt) throws IOException {
        StoreFormat.requireKnown(format, "the store");
        if (Files.exists(target)) requireReplaceable(target);
        add(new Entry(Entry.END, takenAt.truncatedTo(ChronoUnit.SECONDS).toString(), ByteBuffer.allocate(0)));
        out.close();
        DurableFiles.replace(partial, target);
    }

    private void requireReplaceable(Path file) throws IOException {
        if (!isBackupOrEmpty(file))
            throw new BackupException(file + " exists and is not a backup; choose another file");
        Optional<String> former = clusterOf(file);
        if (former.isPresent() && !former.equals(cluster))
            throw new BackupException(
                    file + " is a backup of cluster " + former.get()
                            + ", but the store holds another; if the tracker has lost its data, restore that file, and otherwise choose another name");
    }

    private static Optional<String> clusterOf(Path file) throws IOException {
        try (BackupFile backup = BackupFile.open(file)) {
            return Optional.of(backup.cluster());
        } catch (BackupException damaged) {
            return Optional.empty();
        }
    }

    private static boolean isBackupOrEmpty(Path file) throws IOException {
        if (!Files.isRegularFile(file)) return false;
        try (InputStream in = Files.newInputStream(file)) {
            return Files.size(file) == 0 || BackupFile.readMagic(in);
        }
    }

    private void add(Entry entry) {
        try {
            entry.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(partial);
    }
}
