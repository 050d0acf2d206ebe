package dev.fileswarm.agent.download.reader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.peer.selection.Demand;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.signing.Scope;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores verified chunks up to a size, or less if its disk lacks room, and evicts the least recently used. Thread-safe.
 *
 * <p>A reader pins the chunks that it is about to read. A pinned chunk is never evicted. A pinned chunk that is not stored
 * already counts towards the size, and is the {@linkplain #demand demand} that a download fills.
 *
 * <p>The {@link CachedFiles} share the size and the order of eviction as <em>guests</em>.
 *
 * <p>Files are renamed and deleted under the lock, so that the disk and the tables agree. They are read outside it.
 */
final class ChunkCache {
    private static final Logger log = LoggerFactory.getLogger(ChunkCache.class);

    /** The allocation unit of most file systems. */
    private static final long PAGE_BYTES = 4_096;

    /** Each takes about 300 bytes of memory. */
    static final long MAX_GUESTS = Runtime.getRuntime().maxMemory() / 2_000;

    sealed interface Evictable {}

    /** A file outside the cache's folder. It is never pinned. */
    non-sealed interface Guest extends Evictable {
        long sizeBytes();

        /** Runs under the cache's lock. */
        void delete();
    }

    private final Path folder;
    private final Library library;

    @GuardedBy("this")
    private long configuredBytes;

    private final DiskRoom room;

    @GuardedBy("this")
    private final Map<ScopedContent, Entry> entries = new HashMap<>();

    /** The guests and the stored chunks without a pin, least recently used first. */
    @GuardedBy("this")
    private final SequencedSet<Evictable> evictable = new LinkedHashSet<>();

    /** In the same order. */
    @GuardedBy("this")
    private final SequencedSet<Guest> guests = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Set<Slot> unrecordedUses = new HashSet<>();

    @GuardedBy("this")
    private final Set<ScopedContent> unannounced = new HashSet<>();

    @GuardedBy("this")
    private long capacityBytes;

    @GuardedBy("this")
    private long usedBytes;

    /** The part of the used space that is in the files of chunks. */
    @GuardedBy("this")
    private long storedBytes;

    @GuardedBy("this")
    private long pinnedBytes;

    @GuardedBy("this")
    private long reservedBytes;

    @GuardedBy("this")
    private long lastUseMicros;

    @GuardedBy("this")
    private boolean hasWarnedOfDisk;

    private ChunkCache(Path folder, long configuredBytes, DiskRoom room, Library library) {
        this.folder = folder;
        this.configuredBytes = configuredBytes;
        this.room = room;
        this.library = library;
    }

    /** Takes over the chunks of an earlier run, as far as they fit. */
    static ChunkCache open(Path folder, long configuredBytes, DiskRoom room, Library library) throws IOException {
        ChunkCache cache = new ChunkCache(folder, configuredBytes, room, library);
        cache.restore(ContentFolder.scan(folder));
        return cache;
    }

    private synchronized void restore(List<ContentFolder.StoredChunk> found) {
        found.sort(Comparator.comparingLong(ContentFolder.StoredChunk::usedMicros));
        for (ContentFolder.StoredChunk stored : found) {
            Slot slot = slotOf(entryOf(stored.folder().content()), stored.chunk());
            markStored(slot);
            evictable.addLast(slot);
            lastUseMicros = stored.usedMicros();
        }
        unannounced.addAll(entries.keySet());
        fitToDisk();
    }

    /** Adapts the size to the free space, which other programs change too. */
    synchronized void fitToDisk() {
        try {
            capacityBytes = Math.min(configuredBytes, room.cacheLimit(folder, storedBytes));
        } catch (IOException e) {
            log.debug("cannot measure the disk of {}: {}", folder, e.toString());
            capacityBytes = configuredBytes;
        }
        evictExcess();
    }

    synchronized void resize(long bytes) {
        configuredBytes = bytes;
        fitToDisk();
    }

    synchronized void admit(Guest guest) {
        usedBytes += guest.sizeBytes();
        storedBytes += guest.sizeBytes();
        guests.addLast(guest);
        evictable.addLast(guest);
        if (guests.size() > MAX_GUESTS) evict(guests.getFirst());
        evictExcess();
    }

    synchronized void noteUse(Guest guest) {
        if (!guests.contains(guest)) return;
        guests.addLast(guest);
        evictable.addLast(guest);
    }

    synchronized void evict(Guest guest) {
        if (!guests.remove(guest)) return;
        evictable.remove(guest);
        usedBytes -= guest.sizeBytes();
        storedBytes -= guest.sizeBytes();
        guest.delete();
    }

    synchronized long capacityBytes() {
        return capacityBytes;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    synchronized ChunkSet stored(ScopedContent content) {
        Entry entry = entries.get(content);
        return entry == null ? ChunkSet.none(content.layout().chunkCount()) : entry.stored.copy();
    }

    /** Pins a chunk that is needed now. If all other chunks are pinned too, the cache exceeds its size until a pin is closed. */
    synchronized Pin pin(ScopedContent content, ChunkIndex chunk) {
        Slot slot = slotOf(entryOf(content), chunk);
        if (slot.pins++ == 0) {
            pinnedBytes += slot.sizeBytes;
            evictable.remove(slot);
            if (!slot.isStored) {
                slot.entry.missing.add(slot);
                fitToDisk();
            }
        }
        evictExcess();
        return new Pin(slot);
    }

    /** Pins a chunk for read-ahead, unless pins would then take more than three quarters of the cache. */
    synchronized Optional<Pin> pinIfRoom(ScopedContent content, ChunkIndex chunk) {
        return hasRoomToPin(content, chunk) ? Optional.of(pin(content, chunk)) : Optional.empty();
    }

    synchronized Optional<Pin> pinIfStoredAndRoom(ScopedContent content, ChunkIndex chunk) {
        return hasRoomToPin(content, chunk) ? pinIfStored(content, chunk) : Optional.empty();
    }

    @GuardedBy("this")
    private boolean hasRoomToPin(ScopedContent content, ChunkIndex chunk) {
        long roomBytes = capacityBytes - reservedBytes;
        return pinnedBytes + content.layout().chunkLength(chunk) <= roomBytes - roomBytes / 4;
    }

    synchronized Optional<Pin> pinIfStored(ScopedContent content, ChunkIndex chunk) {
        Entry entry = entries.get(content);
        return entry != null && entry.stored.contains(chunk) ? Optional.of(pin(content, chunk)) : Optional.empty();
    }

    /** Returns the pinned chunks that are not stored, in the order in which they were pinned. */
    synchronized Demand demand(ScopedContent content) {
        Entry entry = entries.get(content);
        if (entry == null) return Demand.NONE;
        List<ChunkIndex> urgent = new ArrayList<>();
        List<ChunkIndex> ahead = new ArrayList<>();
        for (Slot slot : entry.missing) (slot.isUrgent ? urgent : ahead).add(slot.chunk);
        return new Demand(urgent, ahead);
    }

    /** Moves the file of a verified chunk into the cache. */
    synchronized void store(Scope scope, Manifest manifest, ChunkIndex chunk, Path staged) throws IOException {
        try (Pin pin = pin(new ScopedContent(manifest.content(), scope), chunk)) {
            pin.slot.entry.files.add(chunk, staged, manifest);
            pin.slot.isChecked = true;
            markStored(pin.slot);
        }
    }

    Reservation newReservation() {
        return new Reservation();
    }

    /** Has the chunks of a content hashed again before their next use. */
    synchronized void doubt(ScopedContent content) {
        Entry entry = entries.get(content);
        if (entry != null) entry.slots.values().forEach(slot -> slot.isChecked = false);
    }

    /** Returns the contents that were restored or have lost chunks since the last call. */
    synchronized List<ScopedContent> takeUnannounced() {
        List<ScopedContent> contents = List.copyOf(unannounced);
        unannounced.clear();
        return contents;
    }

    /** Writes the times of recent uses to the disk, from which a later run learns the eviction order. */
    void recordUses() {
        for (ContentFolder.StoredChunk use : takeUnrecordedUses()) {
            try {
                use.folder().recordUse(use.chunk(), use.usedMicros());
            } catch (IOException e) {
                log.debug("cannot record the use of a cached chunk, which may have been evicted: {}", e.toString());
            }
        }
    }

    private synchronized List<ContentFolder.StoredChunk> takeUnrecordedUses() {
        List<ContentFolder.StoredChunk> uses = unrecordedUses.stream()
                .map(slot -> new ContentFolder.StoredChunk(slot.entry.files, slot.chunk, slot.usedMicros))
                .toList();
        unrecordedUses.clear();
        return uses;
    }

    /** Stops seeding. The chunks stay on the disk. */
    synchronized void stopSeeding() {
        entries.values().forEach(entry -> library.remove(entry.provider));
        unannounced.addAll(entries.keySet());
    }

    private synchronized void unpin(Slot slot) {
        if (--slot.pins > 0) return;
        pinnedBytes -= slot.sizeBytes;
        if (slot.isStored) {
            lastUseMicros = Math.max(lastUseMicros + 1, TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
            slot.usedMicros = lastUseMicros;
            unrecordedUses.add(slot);
            evictable.addLast(slot);
            evictExcess();
        } else {
            remove(slot);
        }
    }

    /** The slot is pinned, so its chunk is demanded again. */
    private synchronized void discardDamaged(Slot slot) {
        if (!slot.isStored) return;
        log.warn("chunk {} of {} is damaged in the cache and is discarded", slot.chunk, slot.entry.files.content());
        deleteFile(slot);
        slot.entry.missing.add(slot);
    }

    @GuardedBy("this")
    private Entry entryOf(ScopedContent content) {
        Entry entry = entries.get(content);
        if (entry == null) {
            ContentFolder files = new ContentFolder(folder, content);
            entry = new Entry(files, new CacheSource(this, files));
            entries.put(content, entry);
            usedBytes += entry.overheadBytes;
            library.add(entry.provider);
        }
        return entry;
    }

    @GuardedBy("this")
    private Slot slotOf(Entry entry, ChunkIndex chunk) {
        Slot slot = entry.slots.get(chunk.value());
        if (slot == null) {
            slot = new Slot(entry, chunk);
            entry.slots.put(chunk.value(), slot);
            usedBytes += slot.sizeBytes;
        }
        return slot;
    }

    @GuardedBy("this")
    private void markStored(Slot slot) {
        if (!slot.isStored) storedBytes += slot.sizeBytes;
        slot.entry.stored.add(slot.chunk);
        slot.entry.missing.remove(slot);
        slot.isStored = true;
    }

    @GuardedBy("this")
    private void warnOfDiskOnce() {
        if (hasWarnedOfDisk) return;
        hasWarnedOfDisk = true;
        log.warn(
                "the disk of {} has room for a cache of {}, not {}, so it evicts earlier; free some space, or lower --cache-size",
                folder,
                PlainFiles.size(capacityBytes),
                PlainFiles.size(configuredBytes));
    }

    @GuardedBy("this")
    private void evictExcess() {
        while (usedBytes > capacityBytes && !evictable.isEmpty()) {
            if (capacityBytes < configuredBytes) warnOfDiskOnce();
            switch (evictable.removeFirst()) {
                case Guest guest -> evict(guest);
                case Slot slot -> {
                    deleteFile(slot);
                    remove(slot);
                }
            }
        }
    }

    @GuardedBy("this")
    private void deleteFile(Slot slot) {
        slot.isStored = false;
        storedBytes -= slot.sizeBytes;
        slot.entry.stored.remove(slot.chunk);
        unrecordedUses.remove(slot);
        unannounced.add(slot.entry.files.content());
        try {
            slot.entry.files.delete(slot.chunk);
        } catch (IOException e) {
            log.warn("cannot delete a chunk in the cache: {}", e.toString());
        }
    }

    @GuardedBy("this")
    private void remove(Slot slot) {
        Entry entry = slot.entry;
        entry.slots.remove(slot.chunk.value());
        entry.missing.remove(slot);
        usedBytes -= slot.sizeBytes;
        if (!entry.slots.isEmpty()) return;
        entries.remove(entry.files.content());
        usedBytes -= entry.overheadBytes;
        library.remove(entry.provider);
        try {
            entry.files.delete();
        } catch (IOException e) {
            log.warn("cannot delete a folder in the cache: {}", e.toString());
        }
    }

    /** The space that a whole content in the standard layout takes. */
    static long spaceFor(ChunkLayout layout) {
        return wholePages(layout.sizeBytes()) + overheadOf(layout.chunkCount());
    }

    private static long overheadOf(int chunkCount) {
        return PAGE_BYTES + wholePages((long) chunkCount * Digest.BYTES);
    }

    private static long wholePages(long bytes) {
        return Math.ceilDiv(bytes, PAGE_BYTES) * PAGE_BYTES;
    }

    /** A content with at least one stored or pinned chunk. Changed under the cache's lock. */
    private static final class Entry {
        final ContentFolder files;
        final Provider provider;
        final ChunkSet stored;
        final Map<Integer, Slot> slots = new HashMap<>();
        final Set<Slot> missing = new LinkedHashSet<>();

        /** The folder and the manifest. */
        final long overheadBytes;

        Entry(ContentFolder files, ContentSource source) {
            int chunkCount = files.content().layout().chunkCount();
            this.files = files;
            this.provider =
                    new Provider(source, Provider.Reason.CACHE, files.content().scope());
            this.stored = ChunkSet.none(chunkCount);
            this.overheadBytes = overheadOf(chunkCount);
        }
    }

    /** A chunk that is stored, pinned or both. Changed under the cache's lock, except for the two hints. */
    private static final class Slot implements Evictable {
        final Entry entry;
        final ChunkIndex chunk;
        final long sizeBytes;
        int pins;
        long usedMicros;
        volatile boolean isStored;

        /** Hint: this run has verified the file. */
        volatile boolean isChecked;

        /** Hint: a reader is at or near the chunk. */
        volatile boolean isUrgent;

        Slot(Entry entry, ChunkIndex chunk) {
            this.entry = entry;
            this.chunk = chunk;
            this.sizeBytes = wholePages(entry.files.content().layout().chunkLength(chunk));
        }
    }

    /** Space for an {@link IncomingFile}, empty at first. Changed under the cache's lock. */
    final class Reservation {
        private long sizeBytes;
        private long writtenBytes;

        /** Evicts chunks to make room. Returns false if the other reservations leave too little. */
        boolean tryResize(long newBytes) {
            synchronized (ChunkCache.this) {
                fitToDisk();
                if (newBytes > sizeBytes && reservedBytes - sizeBytes + newBytes > capacityBytes) return false;
                resize(newBytes);
                evictExcess();
                return true;
            }
        }

        /** Says how much of the space is on the disk already. */
        void setWritten(long bytes) {
            synchronized (ChunkCache.this) {
                storedBytes += bytes - writtenBytes;
                writtenBytes = bytes;
            }
        }

        /** Gives the space to the chunks of a public content, and announces them. */
        void store(Manifest manifest, Function<ChunkIndex, Path> files) throws IOException {
            ChunkLayout layout = manifest.content().layout();
            synchronized (ChunkCache.this) {
                resize(0);
                for (int i = 0; i < layout.chunkCount(); i++) {
                    ChunkIndex chunk = new ChunkIndex(i);
                    ChunkCache.this.store(Scope.PUBLIC, manifest, chunk, files.apply(chunk));
                    setWritten(writtenBytes - layout.chunkLength(chunk));
                }
            }
            library.announce(manifest.content());
        }

        void release() {
            resize(0);
            setWritten(0);
        }

        private void resize(long newBytes) {
            synchronized (ChunkCache.this) {
                reservedBytes += newBytes - sizeBytes;
                usedBytes += newBytes - sizeBytes;
                sizeBytes = newBytes;
            }
        }
    }

    /** Keeps a chunk in the cache. It must be closed exactly once, which counts as a use. */
    final class Pin implements AutoCloseable {
        private final Slot slot;

        private Pin(Slot slot) {
            this.slot = slot;
        }

        boolean isStored() {
            return slot.isStored;
        }

        void markUrgent() {
            slot.isUrgent = true;
        }

        /**
         * Fills the buffer from an offset in the content, which lies in the chunk.
         *
         * @throws ChunkWithdrawnException if the chunk is not stored, or has turned out to be damaged
         */
        void read(ByteBuffer into, long offset) throws IOException {
            if (!slot.isStored) throw new ChunkWithdrawnException();
            try {
                if (slot.isChecked || slot.entry.files.hasRightHash(slot.chunk)) {
                    slot.isChecked = true;
                    slot.entry.files.read(slot.chunk, into, offset);
                    return;
                }
            } catch (NoSuchFileException | EOFException e) {
                log.debug("a cached chunk is missing or truncated: {}", e.toString());
            }
            discardDamaged(slot);
            throw new ChunkWithdrawnException();
        }

        @Override
        public void close() {
            unpin(slot);
        }
    }
}
