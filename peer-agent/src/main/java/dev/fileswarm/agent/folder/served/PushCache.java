package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.folder.served.CachePlan.Piece;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the bytes of a copy that its user may edit, so that its version survives that. Each piece of the {@link CachePlan} is a
 * file that is named by its key. The files lie in the {@link ServedCopyFolder}, so they serve only that copy and are deleted with it.
 * Nothing is synced, and every block is verified when it is read. Thread-safe.
 */
final class PushCache {
    private static final Logger log = LoggerFactory.getLogger(PushCache.class);

    private final Path folder;
    private final CacheBudget budget;
    private final UploadPriority uploads = new UploadPriority(System::nanoTime);

    /** Held while the user's files are read. That may block for long, so {@link #close} does not wait for it. */
    private final Object filling = new Object();

    private volatile boolean isClosed;
    private volatile boolean isRetired;
    private volatile boolean isFilling;

    PushCache(Path folder, CacheBudget budget) {
        this.folder = folder;
        this.budget = budget;
        budget.setUsed(folder, storedBytes());
    }

    /** Takes over the pieces of the version that this one replaces, and closes its cache. The next fill deletes those it cannot use. */
    void inherit(PushCache former) {
        synchronized (former) {
            try {
                if (isEmpty() && Files.exists(former.folder)) Files.deleteIfExists(folder);
                Files.move(former.folder, folder);
                budget.transfer(former.folder, folder);
            } catch (IOException e) {
                log.debug("no cache is taken over from {}: {}", former.folder, e.toString());
            }
            former.close();
        }
    }

    /** Links the pieces of a version that stays served beside this one, and takes over their share of the budget. */
    void share(PushCache former) {
        synchronized (former) {
            try {
                Files.createDirectories(folder);
                for (File file : former.files()) Placement.tryLink(folder.resolve(file.getName()), file.toPath());
                budget.transfer(former.folder, folder);
            } catch (IOException e) {
                log.debug("no cache is shared with {}: {}", former.folder, e.toString());
            }
        }
    }

    /** Ends the filling for good, because the files belong to a later version now. */
    synchronized void retire() {
        isRetired = true;
    }

    UploadPriority uploads() {
        return uploads;
    }

    boolean isFilling() {
        return isFilling;
    }

    boolean isRetired() {
        return isRetired;
    }

    /** Counts the pieces that later versions lack against the budget, adds their keys, and returns their size. */
    long account(Set<String> laterKeys) {
        long ownBytes = 0;
        for (File file : files()) {
            if (laterKeys.add(file.getName()) && isRetired) ownBytes += file.length();
        }
        if (isRetired) recordSize(ownBytes);
        return ownBytes;
    }

    /** Stores the missing pieces that the budget allows and whose files are unchanged. */
    CacheCoverage fill(ServedFiles copy, LocalBytes earlier) throws IOException, InterruptedException {
        if (budget.isZero()) {
            clear();
            return CacheCoverage.NONE;
        }
        synchronized (filling) {
            try {
                isFilling = true;
                CachePlan plan = copy.cachePlan();
                Map<String, Piece> pieces = makeRoom(plan);
                List<Piece> missing =
                        pieces.values().stream().filter(piece -> !has(piece)).toList();
                storeAll(copy, missing, earlier);
                for (Piece piece : missing) {
                    if (!has(piece)) pieces.remove(piece.key());
                }
                recordSize(pieces.values().stream().mapToLong(Piece::sizeBytes).sum());
                return plan.coverage(piece -> pieces.containsKey(piece.key()));
            } catch (IOException | InterruptedException e) {
                recordSize(storedBytes());
                throw e;
            } finally {
                isFilling = false;
            }
        }
    }

    /** Returns the pieces that the budget allows by their keys, and deletes all others. */
    private synchronized Map<String, Piece> makeRoom(CachePlan plan) throws IOException {
        if (isClosed || isRetired) throw new IOException("the copy has been replaced");
        if (!Files.isDirectory(folder)) {
            clear();
            Files.createDirectory(folder);
        }
        long leftBytes = budget.grant(folder, plan.sizeBytes());
        Map<String, Piece> allowed = new LinkedHashMap<>();
        for (Piece piece : plan.pieces()) {
            if (allowed.containsKey(piece.key())) continue;
            leftBytes -= piece.sizeBytes();
            if (leftBytes < 0) break;
            allowed.put(piece.key(), piece);
        }
        for (File file : files()) {
            if (!allowed.containsKey(file.getName())) Folders.deleteRecursively(file.toPath());
        }
        return allowed;
    }

    private void storeAll(ServedFiles copy, List<Piece> pieces, LocalBytes earlier)
            throws IOException, InterruptedException {
        if (pieces.isEmpty()) return;

        ParallelTasks.run("fill cache", pieces.iterator(), () -> {
            ByteBuffer buffer = ByteBuffer.allocate(CachePlan.MAX_PIECE_BYTES);
            return piece -> store(copy, piece, buffer.slice(0, piece.sizeBytes()), earlier);
        });
    }

    private void store(ServedFiles copy, Piece piece, ByteBuffer blocks, LocalBytes earlier) throws IOException {
        uploads.awaitTurn();
        if (isClosed || isRetired || !copy.readForCache(blocks, piece.offset(), earlier)) return;

        synchronized (this) {
            if (isClosed || isRetired) return;
            Path path = fileOf(piece);
            if (Files.exists(path)) Folders.deleteRecursively(path);
            try (SteadyFile file = SteadyFile.openOrCreate(path)) {
                file.write(blocks, 0);
            }
        }
    }

    /** Whether all of a range of the body is stored. */
    boolean covers(ServedFiles copy, long from, long to) throws IOException {
        long offset = from;
        while (offset < to) {
            Optional<Piece> piece = storedPieceAt(copy, offset);
            if (piece.isEmpty()) return false;
            offset = piece.get().end();
        }
        return true;
    }

    /** Empty unless all of the file is stored. */
    Optional<FileBytes> find(ServedFiles copy, TreeEntry.File file) throws IOException {
        if (!covers(copy, file.bodyOffset(), file.bodyEnd())) return Optional.empty();
        CachePlan plan = copy.cachePlan();
        return Optional.of((into, offset) -> {
            for (long at = file.bodyOffset() + offset; into.hasRemaining(); ) {
                Piece piece = plan.pieceAt(at).orElseThrow(EOFException::new);
                int length = (int) Math.min(into.remaining(), piece.end() - at);
                SteadyFile.readOnce(fileOf(piece), into.slice(into.position(), length), at - piece.offset());
                into.position(into.position() + length);
                at += length;
            }
        });
    }

    /** Reads one block of the body, and returns whether it was there and right. A damaged piece is deleted. */
    boolean read(ServedFiles copy, ByteBuffer block, long bodyOffset) throws IOException {
        Piece piece = storedPieceAt(copy, bodyOffset).orElse(null);
        if (piece == null) return false;

        Path file = fileOf(piece);
        try {
            SteadyFile.readOnce(file, block.slice(), bodyOffset - piece.offset());
            if (copy.wrongBlocks(block, bodyOffset).isEmpty()) return true;
            log.warn("deleting {}, which is damaged", file);
            Files.delete(file);
        } catch (IOException e) {
            log.warn("cannot use {}: {}", file, e.toString());
        }
        return false;
    }

    private Optional<Piece> storedPieceAt(ServedFiles copy, long offset) throws IOException {
        return copy.cachePlan().pieceAt(offset).filter(this::has);
    }

    /** A piece that is being written, or whose writing was cut short, has another size. */
    private boolean has(Piece piece) {
        return fileOf(piece).toFile().length() == piece.sizeBytes();
    }

    private Path fileOf(Piece piece) {
        return folder.resolve(piece.key());
    }

    private List<File> files() {
        File[] files = folder.toFile().listFiles();
        return files == null ? List.of() : List.of(files);
    }

    private long storedBytes() {
        return files().stream().mapToLong(File::length).sum();
    }

    private synchronized void recordSize(long sizeBytes) {
        if (!isClosed) budget.setUsed(folder, sizeBytes);
    }

    /** Deletes all pieces. */
    synchronized void clear() throws IOException {
        if (isClosed) return;
        Folders.deleteRecursively(folder);
        recordSize(0);
    }

    boolean isEmpty() {
        return files().isEmpty();
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Ends all writing, so that the folder can be deleted, and returns its space to the budget. */
    synchronized void close() {
        recordSize(0);
        isClosed = true;
    }
}
