package dev.fileswarm.agent.sync.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.displaced.Expectation;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.InvalidValue;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of synced files, by id. Once the user has overwritten a file, its copy is what other members fetch, and what history keeps. A copy
 * is not synced to the disk, so one of an earlier run is verified before its first use, and so is one that has changed. A damaged copy is
 * deleted, since it would hide the good file in the folder. Thread-safe.
 */
@NullMarked
public final class SyncCache {
    private static final Logger log = LoggerFactory.getLogger(SyncCache.class);
    private static final long MAX_BYTES = 256 << 20;
    private static final long MAX_FILE_BYTES = 64 << 20;
    private static final int BLOCK_BYTES = 4_096;
    private static final long BEING_WRITTEN = Long.MIN_VALUE;
    private static final long UNVERIFIED = Long.MAX_VALUE;

    private final Path folder;
    private final DiskRoom room;
    private final long maxBytes;

    /** The oldest first, each with the {@link #stampOf stamp} under which it was last found intact. */
    @GuardedBy("this")
    private final SequencedMap<ContentId, Long> files = new LinkedHashMap<>();

    @GuardedBy("this")
    private long usedBytes;

    @GuardedBy("this")
    private long limitBytes;

    public SyncCache(Path folder, DiskRoom room) throws IOException {
        this(folder, room, MAX_BYTES);
    }

    SyncCache(Path folder, DiskRoom room, long maxBytes) throws IOException {
        this.maxBytes = maxBytes;
        this.folder = Files.createDirectories(folder);
        this.room = room;
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                try {
                    note(ContentId.parse(child.getFileName().toString()), UNVERIFIED);
                } catch (InvalidValue.OfContentId e) {
                    Files.delete(child);
                }
            }
        }
        measure();
    }

    /** Adapts the limit to the free space. */
    public synchronized void measure() throws IOException {
        limitBytes = Math.min(maxBytes, usedBytes + room.spareBytes(folder) - DiskRoom.headroomBytes(folder));
    }

    /**
     * Keeps a copy if there is room.
     *
     * @param isOwn whether this machine may have the only one, for which the oldest copies give way
     */
    public void keep(ContentId content, FileBytes bytes, boolean isOwn) {
        try {
            if (content.sizeBytes() == 0 || content.sizeBytes() > MAX_FILE_BYTES) return;
            if (find(content).isPresent() || !reserve(content, isOwn)) return;
            if (FileBytes.extract(Stream.of(bytes), content, fileOf(content))) verified(content, stampOf(content));
            else remove(content);
        } catch (IOException e) {
            log.debug("cannot cache {}: {}", content.shortForm(), e.toString());
            remove(content);
        }
    }

    /** Begins the copies of a large import. */
    public Import beginImport() {
        return new Import();
    }

    /** Many new files of this machine. Once their copies fill the cache, further ones would only evict each other, and are not made. */
    public final class Import {
        private final AtomicLong offeredBytes = new AtomicLong();

        public void keep(ContentId content, FileBytes bytes) {
            SyncCache.this.keep(content, bytes, /* isOwn= */ offeredBytes.addAndGet(costOf(content)) <= limitBytes());
        }
    }

    private synchronized long limitBytes() {
        return limitBytes;
    }

    private synchronized boolean reserve(ContentId content, boolean isOwn) {
        if (files.containsKey(content) || costOf(content) > limitBytes) return false;
        while (isOwn && usedBytes + costOf(content) > limitBytes)
            remove(files.firstEntry().getKey());
        if (usedBytes + costOf(content) > limitBytes) return false;
        note(content, BEING_WRITTEN);
        return true;
    }

    private synchronized void note(ContentId content, long stamp) {
        if (files.put(content, stamp) == null) usedBytes += costOf(content);
    }

    private synchronized void verified(ContentId content, long stamp) {
        files.replace(content, stamp);
    }

    public synchronized void remove(ContentId content) {
        if (files.remove(content) == null) return;
        usedBytes -= costOf(content);
        if (!fileOf(content).toFile().delete()) log.debug("the copy of {} is not deleted", content.shortForm());
    }

    public Optional<FileBytes> find(ContentId content) {
        Long known = knownStampOf(content);
        if (known == null || known == BEING_WRITTEN) return Optional.empty();
        FileBytes bytes = FileBytes.of(fileOf(content));
        try {
            long stamp = stampOf(content);
            if (stamp == known || bytes.has(content)) {
                verified(content, stamp);
                return Optional.of(bytes);
            }
        } catch (IOException e) {
            log.debug("the copy of {} cannot be read: {}", content.shortForm(), e.toString());
        }
        // An interrupt ends the reading of a good copy too.
        if (!Thread.currentThread().isInterrupted()) remove(content);
        return Optional.empty();
    }

    private synchronized @Nullable Long knownStampOf(ContentId content) {
        return files.get(content);
    }

    private long stampOf(ContentId content) throws IOException {
        return Expectation.stampOf(FileIdentity.of(fileOf(content)));
    }

    private Path fileOf(ContentId content) {
        return folder.resolve(content.toString());
    }

    private static long costOf(ContentId content) {
        return Math.ceilDiv(content.sizeBytes(), BLOCK_BYTES) * BLOCK_BYTES;
    }
}
