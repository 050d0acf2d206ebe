package dev.fileswarm.agent.content.store;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.FileLockInterruptionException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;

/**
 * The map of an unfinished file (see {@link MapLayout}), in {@link MapMemory}: what is written to it survives the process at
 * once, and no interrupt can close it. Its lock is the lock on the unfinished file.
 *
 * <p>Thread-safe. Nothing waits for the disk but {@link #commit}, which one thread at a time calls.
 */
final class PartMap implements AutoCloseable {
    private static final int ZERO_BYTES = 1 << 16;
    private static final int MAX_WRITTEN_BYTES = 16 << 20;

    private final Path path;
    private final MapLayout layout;
    private final FileChannel channel;
    private final MapMemory storage;
    private final boolean fresh;

    /** Held while the disk writes, so that the memory is not taken away meanwhile; taken before this. */
    private final Object forceLock = new Object();

    /** Guarded by forceLock. */
    private boolean wasForced;

    /** Guarded by this, but for forcing. */
    private final MemorySegment memory;

    /** Guarded by this. */
    private boolean closed;

    private PartMap(Path path, ContentId content, String fileName, FileChannel channel) throws IOException {
        this.path = path;
        this.layout = MapLayout.of(content.layout());
        this.channel = channel;
        MapHeader header = new MapHeader(content.toString(), fileName);
        // A new file is not read, because an interrupt during that read would leave it behind.
        this.fresh = Files.size(path) == 0 || !hasHeader(header);
        try {
            if (fresh) initialise(header);
            this.storage = MapMemory.of(channel, layout.totalBytes());
        } catch (IOException e) {
            if (fresh) Files.deleteIfExists(path);
            throw e;
        }
        this.memory = storage.bytes();
    }

    /**
     * Opens and locks the map, or makes one.
     *
     * @throws StoreException if another process, or this one, has it open
     * @throws StoreException if it is the map of another content
     */
    static PartMap open(Path path, ContentId content, String fileName) throws IOException {
        PlainFiles.requirePlainOrAbsent(path);
        FileChannel channel = FileChannel.open(
                path,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.CREATE,
                LinkOption.NOFOLLOW_LINKS);
        return open(path, content, fileName, channel);
    }

    /** As {@link #open(Path, ContentId, String)}, and takes over a channel to that file. */
    static PartMap open(Path path, ContentId content, String fileName, FileChannel channel) throws IOException {
        try {
            lock(path, channel);
            return new PartMap(path, content, fileName, channel);
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            throw e;
        }
    }

    private static void lock(Path path, FileChannel channel) throws IOException {
        FileLock lock;
        try {
            long start = Disk.current().lockStart();
            lock = channel.tryLock(start, Long.MAX_VALUE - start, /* shared= */ false);
        } catch (OverlappingFileLockException e) {
            throw locked(path, "this process");
        } catch (ClosedChannelException | FileLockInterruptionException e) {
            throw e;
        } catch (IOException e) {
            // NFS without a lock manager. An agent never opens the same data twice, so only another home could
            // interfere.
            return;
        }
        // Whoever had it may have finished the file and deleted the map after it was opened here.
        if (lock == null || !Files.exists(path, LinkOption.NOFOLLOW_LINKS)) throw locked(path, "another process");
    }

    private static StoreException locked(Path path, String who) {
        return new StoreException(
                StoreException.Kind.LOCKED,
                path,
                who + " is already downloading into " + path,
                "wait for it, or choose another folder or name");
    }

    /** Whether the file has this header; a header that is damaged counts as none. */
    private boolean hasHeader(MapHeader expected) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(MapLayout.HEADER_BYTES);
        while (bytes.hasRemaining() && channel.read(bytes, bytes.position()) > 0) {}
        MapHeader actual = MapHeader.decode(bytes.array());
        if (actual == null) return false;
        if (actual.equals(expected)) return channel.size() == layout.totalBytes();
        throw new StoreException(
                StoreException.Kind.EXISTS,
                path,
                path + " belongs to an unfinished download of different content",
                "delete it, or choose another name");
    }

    /**
     * Makes an empty map. Its bytes are written, as memory over a hole in a file could not tell of a full disk; the rest of a
     * map of more than 2 TiB is a hole all the same.
     */
    private void initialise(MapHeader header) throws IOException {
        channel.truncate(0);
        if (layout.totalBytes() > MAX_WRITTEN_BYTES) Disk.current().makeSparse(path);
        write(ByteBuffer.allocate(1), layout.totalBytes() - 1);
        long writtenBytes = Math.min(layout.totalBytes(), MAX_WRITTEN_BYTES);
        for (long at = 0; at < writtenBytes; at += ZERO_BYTES) {
            write(ByteBuffer.allocate((int) Math.min(ZERO_BYTES, writtenBytes - at)), at);
        }
        write(ByteBuffer.wrap(header.encode()), 0);
    }

    private void write(ByteBuffer bytes, long position) throws IOException {
        int start = bytes.position();
        while (bytes.hasRemaining()) channel.write(bytes, position + bytes.position() - start);
    }

    /** Whether there was no map, or none that could be read. */
    boolean isFresh() {
        return fresh;
    }

    /** Empties a map whose file is gone. */
    synchronized void reset() throws IOException {
        MemorySegment all = memory.asSlice(MapLayout.HEADER_BYTES);
        access(all, () -> all.fill((byte) 0));
    }

    /** The chunks that were on the disk when the map last said so; none where the file has another mark since. */
    synchronized ChunkSet trusted(String mark) {
        MapSlot current = currentSlot();
        return current != null && current.mark().equals(mark) ? current.chunks() : noChunks();
    }

    /** The chunks that were on the disk when the map last said so, whenever that was; to be checked. */
    synchronized ChunkSet claimed() {
        MapSlot current = currentSlot();
        return current == null ? noChunks() : current.chunks();
    }

    private ChunkSet noChunks() {
        return ChunkSet.none(layout.chunkCount());
    }

    private MapSlot currentSlot() {
        return MapSlot.later(readSlot(0), readSlot(1));
    }

    private MapSlot readSlot(int number) {
        return MapSlot.decode(layout.chunkCount(), slotMemory(number).toArray(JAVA_BYTE));
    }

    private MemorySegment slotMemory(int number) {
        return memory.asSlice(layout.slot(number), layout.slotBytes());
    }

    /**
     * Says that these chunks are on the disk, and returns when the disk has that. The caller has seen to the chunks.
     *
     * @param mark that the file had before or while they were looked at
     */
    void commit(ChunkSet onDisk, String mark) throws IOException {
        synchronized (forceLock) {
            MemorySegment written;
            synchronized (this) {
                MapSlot current = currentSlot();
                long sequence = current == null ? 1 : current.sequence() + 1;
                byte[] bytes = new MapSlot(sequence, mark, onDisk).encode();
                written = slotMemory((int) (sequence % 2));
                access(written, () -> written.copyFrom(MemorySegment.ofArray(bytes)));
            }
            force(wasForced ? written : memory); // the first commit covers the header and the manifest
            wasForced = true;
        }
    }

    /** The 32 bytes a chunk that were kept as manifest, unproven; zeros if none were. */
    synchronized byte[] manifest() {
        return manifestMemory().toArray(JAVA_BYTE);
    }

    synchronized void keepManifest(byte[] hashes) throws IOException {
        access(manifestMemory(), () -> manifestMemory().copyFrom(MemorySegment.ofArray(hashes)));
    }

    private MemorySegment manifestMemory() {
        return memory.asSlice(layout.manifest(), (long) layout.chunkCount() * Digest.BYTES);
    }

    /** The blocks of a chunk that were written. */
    synchronized BitSet blocks(int chunk) {
        return BitSet.valueOf(blockMemory(chunk).toArray(JAVA_BYTE));
    }

    /**
     * Says which blocks of a chunk were written, as far as the run goes.
     *
     * @param written of the whole chunk; the caller sees to it that they do not change meanwhile
     */
    synchronized void keepBlocks(BlockRun run, BitSet written) throws IOException {
        int first = run.firstBlock() / Byte.SIZE;
        int end = Math.ceilDiv(run.endBlock(), Byte.SIZE);
        byte[] bytes = written.get(first * Byte.SIZE, end * Byte.SIZE).toByteArray();
        MemorySegment part = blockMemory(run.chunk().value()).asSlice(first, end - first);
        access(part, () -> {
            part.fill((byte) 0);
            part.copyFrom(MemorySegment.ofArray(bytes));
        });
    }

    private MemorySegment blockMemory(int chunk) {
        return memory.asSlice(layout.blocks(chunk), layout.blockBytesPerChunk());
    }

    /** A fault while a mapped page is brought in or given room comes as an error of the virtual machine. */
    private void access(MemorySegment slice, Runnable change) throws IOException {
        if (closed) throw new IOException("the resume data is closed");
        try {
            change.run();
            storage.changed(slice);
        } catch (InternalError e) {
            throw new StoreException(
                    StoreException.Kind.DISK_FAILED,
                    path,
                    "cannot write " + path,
                    "check the disk and its free space",
                    e);
        }
    }

    private void force(MemorySegment part) throws IOException {
        try {
            storage.force(part);
        } catch (InternalError e) {
            throw new StoreException(
                    StoreException.Kind.DISK_FAILED,
                    path,
                    "cannot write " + path,
                    "check the disk and its free space",
                    e);
        }
    }

    /** Ends the lock too. */
    @Override
    public void close() throws IOException {
        synchronized (forceLock) {
            synchronized (this) {
                if (closed) return;
                closed = true;
                storage.close();
                channel.close();
            }
        }
    }
}
