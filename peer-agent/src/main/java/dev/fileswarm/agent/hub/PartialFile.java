package dev.fileswarm.agent.hub;

import dev.fileswarm.agent.store.StoreException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.function.LongConsumer;

/** The first bytes of a hub's file on the disk, with their running hash. Not thread-safe. */
final class PartialFile implements AutoCloseable {
    static final int BUFFER_BYTES = 256 * 1024;

    private final HubFile file;
    private final Path path;
    private final RandomAccessFile data;
    private final LongConsumer progress;
    private MessageDigest digest;
    private long sizeBytes;

    private PartialFile(HubFile file, Path path, LongConsumer progress) throws IOException {
        this.file = file;
        this.path = path;
        this.data = new RandomAccessFile(path.toFile(), "rw");
        this.progress = progress;
        this.digest = file.newDigest();
    }

    /** Creates the file, or hashes what an earlier run left of it. */
    static PartialFile open(HubFile file, Path path, LongConsumer progress) throws IOException {
        PartialFile partial;
        try {
            partial = new PartialFile(file, path, progress);
        } catch (IOException e) {
            throw StoreException.of(e, "create", path);
        }
        try {
            partial.hashExisting();
            return partial;
        } catch (IOException e) {
            partial.close();
            throw StoreException.of(e, "read", path);
        }
    }

    private void hashExisting() throws IOException {
        if (data.length() > file.size()) data.setLength(0);
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = data.read(buffer); count >= 0; count = data.read(buffer)) advance(buffer, count);
    }

    long sizeBytes() {
        return sizeBytes;
    }

    void append(byte[] bytes, int count) throws StoreException {
        try {
            data.write(bytes, 0, count);
        } catch (IOException e) {
            throw StoreException.of(e, "write", path);
        }
        advance(bytes, count);
    }

    private void advance(byte[] bytes, int count) {
        digest.update(bytes, 0, count);
        sizeBytes += count;
        progress.accept(count);
    }

    /** Compares the complete file with the hub's hash, and empties it if they differ. */
    boolean verify() throws StoreException {
        if (file.matches(digest)) return true;
        clear();
        return false;
    }

    void clear() throws StoreException {
        try {
            data.setLength(0);
        } catch (IOException e) {
            throw StoreException.of(e, "write", path);
        }
        progress.accept(-sizeBytes);
        sizeBytes = 0;
        digest = file.newDigest();
    }

    @Override
    public void close() throws IOException {
        data.close();
    }
}
