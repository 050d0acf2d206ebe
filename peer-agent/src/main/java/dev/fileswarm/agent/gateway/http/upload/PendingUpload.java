package dev.fileswarm.agent.gateway.http.upload;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.store.BootId;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One unfinished upload. No lock is held while a client is awaited, so a new connection takes over from a dead one. Thread-safe. */
final class PendingUpload {
    static final long UNKNOWN_LENGTH = -1;

    /** An upload keeps its room for so long after its client's last request or byte, and after a restart. */
    static final Duration IDLE = Duration.ofMinutes(2);

    private static final String RECORD_SUFFIX = ".json";
    private static final int BUFFER_BYTES = 64 << 10;
    private static final long ROOM_CHECK_BYTES = 1 << 20;

    /** Stored beside an upload that can be resumed. Its data is not synced, so that counts only until the machine's next boot. */
    private record Resumable(
            String path, long length, String boot, @Nullable Creation creation) {}

    private final Drop drop;
    private final Path file;
    private final GuestPath path;
    private final long length;
    private final @Nullable Creation creation;

    @GuardedBy("this")
    private long offset;

    @GuardedBy("this")
    private boolean hasEnded;

    @GuardedBy("this")
    private boolean hasArrived;

    private volatile Instant lastActive;
    private volatile boolean isPaused;

    private PendingUpload(Drop drop, Path file, GuestPath path, long length, @Nullable Creation creation)
            throws IOException {
        this.drop = drop;
        this.file = file;
        this.path = path;
        this.length = length;
        this.creation = creation;
        this.offset = Files.size(file);
        this.lastActive = drop.now();
    }

    static PendingUpload create(Drop drop, Path file, GuestPath path, long length, @Nullable Creation creation)
            throws IOException {
        Files.createFile(file);
        try {
            if (creation != null)
                Files.writeString(
                        recordOf(file),
                        StoredJson.text(new Resumable(path.text(), length, BootId.current(), creation)));
            return new PendingUpload(drop, file, path, length, creation);
        } catch (IOException e) {
            delete(file);
            throw e;
        }
    }

    static void delete(Path file) throws IOException {
        Files.deleteIfExists(recordOf(file));
        Files.deleteIfExists(file);
    }

    /** Empty unless an earlier run has left this file to be resumed. */
    static Optional<PendingUpload> restore(Drop drop, Path file) throws Refusal, IOException {
        Resumable stored =
                StoredJson.readIfIntact(recordOf(file), Resumable.class).orElse(null);
        if (stored == null || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) return Optional.empty();
        GuestPath path = GuestPath.parse(stored.path());
        if (!BootId.current().equals(stored.boot())
                && findPlaced(drop, file, path).isEmpty()) return Optional.empty();
        Creation creation = Objects.requireNonNullElse(
                stored.creation(), Creation.ofEarlierRelease(file.getFileName().toString(), path));
        return Optional.of(new PendingUpload(drop, file, path, stored.length(), creation));
    }

    private static Path recordOf(Path file) {
        return file.resolveSibling(file.getFileName() + RECORD_SUFFIX);
    }

    /** An agent that was killed just after placing a file has left it with both names. */
    private static Optional<Path> findPlaced(Drop drop, Path file, GuestPath path) throws Refusal, IOException {
        return FileInspector.current().linkCount(file) == 1
                ? Optional.empty()
                : drop.folder().findPlaced(file, path);
    }

    String key() {
        return file.getFileName().toString();
    }

    long length() {
        return length;
    }

    /** Null if the upload ends with its request. */
    @Nullable
    Creation creation() {
        return creation;
    }

    synchronized long offset() {
        return offset;
    }

    Instant lastWrite() {
        return Instant.ofEpochMilli(file.toFile().lastModified());
    }

    void markActive() {
        lastActive = drop.now();
    }

    /** Makes the upload idle until a request appends to it. Bytes that are still on their way do not end the pause. */
    void pause() {
        isPaused = true;
    }

    /** An upload that ends with its request is never idle. */
    boolean isIdle() {
        return creation != null && (isPaused || !drop.now().isBefore(lastActive.plus(IDLE)));
    }

    /** Returns whether its room has become free. */
    synchronized boolean discardIfIdle() throws IOException {
        if (isIdle()) discard();
        return hasEnded && !hasArrived;
    }

    /** Appends a request's body. */
    void receive(InputStream body, long start) throws Refusal, IOException {
        isPaused = false;
        byte[] buffer = new byte[BUFFER_BYTES];
        try (SteadyFile out = open()) {
            long at = start;
            for (int count = read(body, buffer); count >= 0; count = read(body, buffer)) {
                write(out, ByteBuffer.wrap(buffer, 0, count), at);
                at += count;
            }
        }
    }

    /** Tells a client's failure from one of the disk. */
    static int read(InputStream body, byte[] buffer) throws Refusal {
        try {
            return body.read(buffer);
        } catch (IOException e) {
            if (e.getCause() instanceof TimeoutException)
                throw new Refusal(
                        408, "the upload has stalled, so the file has not arrived", "resume it, or send it again");
            throw new Refusal(400, "the upload has ended early, so the file has not arrived", "send it again");
        }
    }

    synchronized SteadyFile open() throws Refusal, IOException {
        requireOffset(offset);
        return SteadyFile.openForWriting(file);
    }

    synchronized boolean holds(Block block) throws Refusal, IOException {
        requireOffset(offset);
        block.requireWithin(offset);
        return block.isIn(file);
    }

    void write(SteadyFile out, ByteBuffer bytes, long at) throws Refusal, IOException {
        drop.requireLive();
        requireOffset(at);
        markActive();
        long end = at + bytes.remaining();
        boolean isCheckDue = at / ROOM_CHECK_BYTES != end / ROOM_CHECK_BYTES;
        drop.makeRoom(
                key(),
                length == UNKNOWN_LENGTH ? end : length,
                isCheckDue ? drop.folder().missingBytes(bytes.remaining()) : 0);
        append(out, bytes, at);
    }

    private synchronized void append(SteadyFile out, ByteBuffer bytes, long at) throws Refusal, IOException {
        requireOffset(at);
        long end = at + bytes.remaining();
        if (length == UNKNOWN_LENGTH) {
            drop.allowance().reserve(key(), end);
        } else if (end > length) {
            discard();
            throw tooLong();
        }
        out.write(bytes, at);
        offset = end;
    }

    static Refusal tooLong() {
        return new Refusal(413, "the file is longer than declared", "send it again, with its present size");
    }

    synchronized void requireOffset(long at) throws Refusal {
        if (hasEnded || at != offset)
            throw new Refusal(409, "this upload is not at byte " + at, "ask for its offset with HEAD");
    }

    /** Places the file if it has all its bytes, and returns how many it has. So no client hears of the last byte before the file is durable. */
    synchronized long settle() throws Refusal, IOException {
        if (hasArrived) return offset;
        drop.requireLive();
        requireOffset(offset);
        if (offset < length) return offset;
        Path placed = findPlaced(drop, file, path).orElse(null);
        if (placed == null) {
            SteadyFile.sync(file);
            placed = drop.folder().place(file, path);
        }
        if (path.name() != null) FileAccess.current().inheritFromFolder(placed);
        String storedPath = PathNames.current().treePath(drop.folder().drop().folder(), placed);
        drop.allowance()
                .finish(
                        key(),
                        new Receipt(offset, creation == null ? null : new Receipt.Details(creation, storedPath)));
        hasArrived = true;
        discard();
        drop.arrived(placed);
        return offset;
    }

    /** Does nothing to a file that has been placed. */
    synchronized void discard() throws IOException {
        if (hasEnded) return;
        hasEnded = true;
        try {
            delete(file);
        } finally {
            drop.forget(this);
        }
    }
}
