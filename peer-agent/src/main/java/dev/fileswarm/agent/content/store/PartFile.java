package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/**
 * One unfinished file, {@code .NAME.ID8.part} beside where it will lie, and the map of what came, {@code .part.map}. It is
 * locked against other processes and other downloads of this one. Thread-safe; interrupts do not disturb it.
 *
 * <p>A verified chunk that has reached the file is never fetched again: after a crash of this process what the disk was not told to keep is
 * checked, after a restart of the machine everything is.
 */
public final class PartFile implements AutoCloseable {
    private enum State {
        OPEN,
        FINISHED,
        CLOSED
    }

    private final ContentId content;
    private final PartNames names;
    private final PartData file;
    private final PartMap map;
    private final PartChunks chunks;
    private final PartFlusher flusher;
    private final boolean isBlank;

    private volatile SteadyFile.Renaming replacing = Permissions::replaceKeeping;

    /** Held while the file is opened, finished or closed; taken before all other locks. */
    private final Object stateLock = new Object();

    /** Guarded by stateLock. */
    private ChunkSet unchecked;

    /** Guarded by stateLock. */
    private State state = State.OPEN;

    /** Used by one flush at a time. */
    private ChunkSet committed;

    private String committedMark; // null before anything was

    private volatile Manifest manifest;

    private PartFile(ContentId content, PartNames names, PartOpening opening) {
        this.content = content;
        this.names = names;
        this.file = opening.file();
        this.map = opening.map();
        this.chunks = opening.chunks();
        this.unchecked = opening.unchecked();
        this.isBlank = opening.isBlank();
        this.committed = chunks.held();
        this.flusher = new PartFlusher(names.target().getFileName().toString(), this::flush);
    }

    /**
     * Opens the unfinished file of this content and name in the folder, or starts one under a further umask.
     *
     * @param checking hears how far the check of what an earlier run left has come; after a reboot it takes a while. It is told of 0 bytes
     *     before any is read. While it does not return the check pauses, and what it throws ends the check and leaves all as it was
     */
    public static PartFile open(Path folder, String fileName, ContentId content, HashProgress checking, Umask umask)
            throws StoreException {
        return open(folder, fileName, ScopedContent.ofPublic(content), checking, umask);
    }

    /** The same for a content that may be private. */
    public static PartFile open(Path folder, String fileName, ScopedContent content, HashProgress checking, Umask umask)
            throws StoreException {
        PartNames names = PartNames.of(folder, fileName, content);
        return open(names, content.id(), checking, () -> PartOpening.open(names, fileName, content.id(), umask));
    }

    /** As {@link #open(Path, String, ContentId, HashProgress, Umask)}, for bytes that are not kept in one file. */
    public static PartFile open(
            Path folder, String fileName, ScopedContent content, HashProgress checking, PartData.Opener opener)
            throws StoreException {
        PartNames names = PartNames.ofTree(folder, fileName, content);
        return open(names, content.id(), checking, () -> PartOpening.open(names, fileName, content.id(), opener));
    }

    private interface Opening {
        PartOpening open() throws IOException;
    }

    private static PartFile open(PartNames names, ContentId content, HashProgress checking, Opening how)
            throws StoreException {
        PartFile part;
        PartOpening opening;
        try {
            opening = how.open();
            part = new PartFile(content, names, opening);
        } catch (IOException e) {
            throw Failures.of(e, "open", names.data());
        }
        try {
            if (opening.manifest().isPresent()) part.check(opening.manifest().get(), checking);
        } catch (StoreException | RuntimeException e) {
            part.closeAfter(e);
            throw e;
        }
        return part;
    }

    public ContentId content() {
        return content;
    }

    public Scope scope() {
        return names.scope();
    }

    /** Where the bytes are kept. */
    public PartData data() {
        return file;
    }

    /** Where the unfinished file lies. */
    public Path partPath() {
        return names.data();
    }

    /** Where the finished file will lie. */
    public Path finalPath() {
        return names.target();
    }

    /**
     * Whether somebody has deleted the unfinished file under this one, and perhaps begun another: nothing that is here can ever
     * get its name.
     */
    public boolean isGone() {
        synchronized (stateLock) {
            return state == State.OPEN && !file.isInPlace();
        }
    }

    /** Whether the disk has taken what came; after a failure, only a new opening finds out what it has. */
    public boolean isHealthy() {
        return flusher.isHealthy() && file.isHealthy();
    }

    /** Call this before the data is used by its path, or is reported as received. See {@link PartData#flush}. */
    public void flushWrites() throws StoreException {
        try {
            file.flush();
        } catch (IOException e) {
            throw isGone() ? deleted(e) : Failures.of(e, "write", names.data());
        }
    }

    /** Whether the file has its final name. */
    public boolean isFinished() {
        synchronized (stateLock) {
            return state == State.FINISHED;
        }
    }

    public boolean isClosed() {
        synchronized (stateLock) {
            return state == State.CLOSED;
        }
    }

    /** A copy of the set of verified chunks. */
    public ChunkSet held() {
        return chunks.held();
    }

    /** Records how much of a tree has come file by file, which no chunk of the map shows. A later run continues such data. */
    public void recordBytesByFile(long bytes) throws IOException {
        DurableFiles.writeUnsynced(names.data().resolve(ReceivedBytes.BY_FILE), Long.toString(bytes));
    }

    /** What came, verified or not. */
    public long receivedBytes() {
        return ReceivedBytes.of(content.layout(), map)
                + (file instanceof SingleFileData ? 0 : ReceivedBytes.byFile(names.data()));
    }

    public boolean isComplete() {
        return chunks.held().isComplete();
    }

    /** How long this machine was at work on what came since the file was opened. */
    public WorkTimes workTimes() {
        return chunks.workTimes();
    }

    /** The chunks of which some blocks have come, but not all. */
    public ChunkSet partial() {
        return chunks.partial();
    }

    /** The manifest, once known; at once where the content has one chunk or none, or an earlier run had it. */
    public Optional<Manifest> manifest() {
        return Optional.ofNullable(manifest);
    }

    /** Keeps a proven manifest, so that a later run needs no peer for it. */
    public void manifest(Manifest proven) throws StoreException {
        if (!proven.content().equals(content)) {
            throw new IllegalArgumentException("the manifest of " + proven.content() + " for " + content);
        }
        synchronized (stateLock) {
            if (manifest != null) return;
            try {
                map.keepManifest(proven.slice(0, content.layout().chunkCount()));
            } catch (IOException e) {
                throw Failures.of(e, "write", names.map());
            }
            check(proven, HashProgress.NONE);
        }
    }

    /** Checks what an earlier run left, then lets blocks come. */
    private void check(Manifest proven, HashProgress checking) throws StoreException {
        synchronized (stateLock) {
            try {
                if (!unchecked.isEmpty()) {
                    checking.hashed(0, content.layout().lengthOf(unchecked));
                    chunks.check(unchecked, proven, checking);
                    unchecked = ChunkSet.none(unchecked.chunkCount());
                    flusher.dirty();
                }
                if (chunks.holdZeros(proven, isBlank, checking)) flusher.dirty();
                manifest = proven;
            } catch (IOException e) {
                throw Failures.of(e, "read", names.data());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StoreException(
                        StoreException.Kind.DISK_FAILED,
                        names.data(),
                        "verifying " + names.data() + " was interrupted",
                        Advice.toRepeat("run the command again"),
                        e);
            }
        }
    }

    /**
     * Writes blocks at their place and verifies their chunk when none is missing. Any thread, any order.
     *
     * @param data exactly the run's bytes; left as it is
     * @throws IllegalStateException while the manifest is not known
     */
    public Accepted accept(BlockRun run, ByteBuffer data) throws StoreException {
        return accept(run, data, new BitSet());
    }

    /**
     * As {@link #accept(BlockRun, ByteBuffer)}.
     *
     * @param written gets the blocks that were written; the others of the run came, or are coming, by another call
     */
    public Accepted accept(BlockRun run, ByteBuffer data, BitSet written) throws StoreException {
        return accept(run, data, written, () -> {});
    }

    /**
     * As {@link #accept(BlockRun, ByteBuffer, BitSet)}.
     *
     * @param beforeCounting runs after blocks are hashed and written, and before they count. Parallel callers wait in it, so that the last of them gets the chunk's verdict
     */
    public Accepted accept(BlockRun run, ByteBuffer data, BitSet written, Runnable beforeCounting)
            throws StoreException {
        requireRoomFor(run, data);
        Manifest known = manifest;
        if (known == null) throw new IllegalStateException("blocks before the manifest of " + content);
        try {
            flusher.requireHealthy();
            Accepted accepted = chunks.accept(run, data, written, known, beforeCounting);
            if (accepted == Accepted.VERIFIED) flusher.dirty();
            return accepted;
        } catch (IOException e) {
            throw isGone() ? deleted(e) : Failures.of(e, "write", names.data());
        }
    }

    /**
     * Holds a chunk whose bytes the data has without their being written, as the kept files of an updated folder are. Returns
     * false if the manifest does not confirm the hashes of its blocks. Nothing may write to the chunk meanwhile.
     */
    public boolean adopt(ChunkIndex chunk, byte[] blockHashes) throws StoreException {
        try {
            boolean isRight = chunks.adopt(chunk, blockHashes, manifest().orElseThrow());
            if (isRight) flusher.dirty();
            return isRight;
        } catch (IOException e) {
            throw Failures.of(e, "write", names.data());
        }
    }

    /**
     * Tells early when the disk has no room for what is to be fetched.
     *
     * @throws StoreException if it has not
     */
    public void requireRoom(ChunkSet wanted) throws StoreException {
        ChunkSet missing = wanted.copy();
        missing.removeAll(held());
        Path folder = names.data().getParent();
        try {
            long missingBytes = content.layout().lengthOf(missing);
            long writtenBytes = missing.indexes()
                    .mapToLong(index -> content.layout().lengthOf(new ChunkIndex(index), map.blocks(index)))
                    .sum();
            if (!DiskRoom.fits(folder, missingBytes - writtenBytes)) {
                // A file system without sparse files, such as exFAT, has already allocated the missing chunks.
                long allocatedBytes = Disk.current().allocatedBytes(names.data())
                        - content.layout().lengthOf(held());
                DiskRoom.require(folder, missingBytes - Math.max(writtenBytes, allocatedBytes));
            }
        } catch (IOException e) {
            throw Failures.of(e, "download into", folder);
        }
    }

    /** Keeps no block hashes in memory for chunks that will probably stay incomplete. If one is completed, it is read back. */
    public void expectGaps(ChunkSet sparse) {
        sparse.stream().forEach(chunks::expectGaps);
    }

    /** Whether all blocks of the chunk came, and are not what its hash says. */
    public boolean isCorrupt(ChunkIndex chunk) {
        return chunks.isCorrupt(chunk);
    }

    /** The blocks of a chunk that have not come yet and are not being written; none where it is held. */
    public BitSet missingBlocks(ChunkIndex chunk) {
        return chunks.missingBlocks(chunk);
    }

    /** The hashes of the blocks of a complete chunk, such as a corrupt one, 32 bytes each. */
    public byte[] leafHashes(ChunkIndex chunk) throws StoreException {
        if (!chunks.isComplete(chunk)) throw new IllegalStateException("blocks of chunk " + chunk + " are missing");
        return hashesOf(chunks.wholeOf(chunk));
    }

    /** Stops holding chunks that the data has given away, so that they can arrive again. Only for a file that will be discarded. */
    public void release(ChunkSet held) {
        chunks.release(held);
    }

    /** Forgets all blocks of a chunk that is not held. */
    public void forget(ChunkIndex chunk) throws StoreException {
        BitSet all = new BitSet();
        all.set(0, content.layout().blockCount(chunk));
        forget(chunk, all);
    }

    /** Forgets these blocks of a chunk that is not held. */
    public void forget(ChunkIndex chunk, BitSet blocks) throws StoreException {
        try {
            chunks.forget(chunk, blocks);
        } catch (IOException e) {
            throw Failures.of(e, "write", names.map());
        }
    }

    /** Reads blocks of a held chunk into the buffer, which has room for exactly them. */
    public void read(BlockRun run, ByteBuffer into) throws StoreException {
        requireRoomFor(run, into);
        requireHeld(run.chunk());
        try {
            chunks.read(run, into);
        } catch (IOException e) {
            throw Failures.of(e, "read", names.data());
        }
    }

    /** The chunk hashes from {@code first} on, 32 bytes each; null while the manifest is not known. */
    public byte[] chunkHashes(int first, int count) {
        Manifest known = manifest;
        return known == null ? null : known.slice(first, count);
    }

    /** The leaf hashes of a held chunk's blocks, 32 bytes each. */
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws StoreException {
        requireHeld(chunk);
        return hashesOf(new BlockRun(chunk, first, count));
    }

    private byte[] hashesOf(BlockRun run) throws StoreException {
        try {
            return chunks.blockHashes(run);
        } catch (IOException e) {
            throw Failures.of(e, "read", names.data());
        }
    }

    private void requireHeld(ChunkIndex chunk) {
        if (!chunks.isHeld(chunk)) throw new IllegalStateException("chunk " + chunk + " is not held");
    }

    private void requireRoomFor(BlockRun run, ByteBuffer buffer) {
        long lengthBytes = content.layout().lengthOf(run);
        if (buffer.remaining() != lengthBytes) {
            throw new IllegalArgumentException(
                    run + " has " + lengthBytes + " bytes, the buffer " + buffer.remaining());
        }
    }

    /** Tells the map that chunks are held once they are on the disk. Called by one thread at a time. */
    private void flush() throws IOException {
        file.flush();
        String mark = file.mark(); // what is written from now on gives it another
        ChunkSet onDisk = chunks.held();
        if (onDisk.equals(committed) && mark.equals(committedMark)) return;
        file.force();
        map.commit(onDisk, mark);
        committed = onDisk;
        committedMark = mark;
    }

    /**
     * Gives the complete file its final name; what it holds stays readable until {@link #close}.
     *
     * @param force whether a file of that name is replaced
     * @throws StoreException if there is one and it may not be; the unfinished file stays, so this can be repeated
     */
    public Path finish(boolean force) throws StoreException {
        return finish(force, ChunkSet.all(content.layout().chunkCount()));
    }

    /** Sets how {@link #finish} replaces an existing file. */
    public void replaceBy(SteadyFile.Renaming renaming) {
        replacing = renaming;
    }

    /** As {@link #finish(boolean)}, for data whose final form needs only some of the chunks. */
    public Path finish(boolean force, ChunkSet needed) throws StoreException {
        synchronized (stateLock) {
            if (state == State.FINISHED) return names.target();
            requireState(State.OPEN);
            if (!needed.indexes().allMatch(held()::contains))
                throw new IllegalStateException("only " + held() + " are there, so it is not finished");
            try {
                flusher.requireHealthy();
                if (force) file.finishOver(names.target(), replacing);
                else file.finish(names.target(), /* replace= */ false);
                state = State.FINISHED;
                flusher.stop();
                DurableFiles.syncFolder(names.target().getParent());
                Disk.current().delete(names.map());
            } catch (IOException e) {
                throw isGone() ? deleted(e) : Failures.of(e, "finish", names.target());
            }
            return names.target();
        }
    }

    private StoreException deleted(IOException cause) {
        return new StoreException(
                StoreException.Kind.DISK_FAILED,
                names.data(),
                "the partial file " + names.data() + " was deleted",
                Advice.toRepeat("run the same command again to start over"),
                cause);
    }

    /** Keeps what came for a later run; where nothing came, or somebody deleted it, nothing is left. */
    @Override
    public void close() throws StoreException {
        synchronized (stateLock) {
            if (state == State.CLOSED) return;
            boolean isFinished = state == State.FINISHED;
            boolean isGone = isGone();
            state = State.CLOSED;
            flusher.stop();
            try (map;
                    file) {
                if (isFinished) return;
                if (isGone) names.deleteMapAlone();
                else if (held().isEmpty()
                        && partial().isEmpty()
                        && unchecked.isEmpty()
                        && ReceivedBytes.byFile(names.data()) == 0) closeAndDelete();
                else if (unchecked.isEmpty() && isHealthy()) flush(); // else the map says more than is known here
            } catch (IOException e) {
                throw Failures.of(e, "close", names.data());
            }
        }
    }

    private void closeAfter(Exception failure) {
        try {
            close();
        } catch (StoreException e) {
            failure.addSuppressed(e);
        }
    }

    /** Closes, and deletes what came. */
    public void discard() throws StoreException {
        synchronized (stateLock) {
            requireState(State.OPEN);
            boolean isGone = isGone();
            state = State.CLOSED;
            flusher.stop();
            try (map;
                    file) {
                if (isGone) names.deleteMapAlone();
                else closeAndDelete();
            } catch (IOException e) {
                throw Failures.of(e, "discard", names.data());
            }
        }
    }

    /** On FUSE and NFS, a folder cannot be deleted while a file in it is open. */
    private void closeAndDelete() throws IOException {
        file.close();
        names.delete();
    }

    private void requireState(State required) {
        if (state != required) throw new IllegalStateException("the file is " + state + ", not " + required);
    }
}
