package dev.fileswarm.agent.swarm.library;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.ChunkHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.cuts.CutList;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The manifests and cut lists of the files that are served by id. They are computed when a peer first asks, and cached as files, which
 * the owner of the folder may delete at any time. Thread-safe.
 */
public final class FileHashes implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FileHashes.class);

    private static final int MAX_OPEN_MANIFESTS = 16;

    /** A link sends nothing else while its upload waits. */
    private static final Duration PATIENCE = Duration.ofMillis(250);

    /** For this long, a file that did not have its id is not served. */
    private static final Duration QUARANTINE = Duration.ofMinutes(10);

    private interface Computation {
        void write(Path draft) throws IOException, InterruptedException, UnprovenException;
    }

    private final Path folder;
    private final ExecutorService worker = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("hash served files").daemon().factory());
    private final Map<Path, Future<?>> running = new ConcurrentHashMap<>();
    private final Map<ContentId, Instant> damaged = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final SequencedMap<ContentId, Manifest> open = new LinkedHashMap<>();

    public FileHashes(Path folder) {
        this.folder = folder;
    }

    /** Spares a later request the reading of a file that has just been hashed or fetched. */
    public void keep(Manifest manifest) {
        try {
            write(
                    manifestFile(manifest.content()),
                    draft -> Files.write(
                            draft, manifest.slice(0, manifest.content().chunkCount())));
        } catch (IOException | UnprovenException e) {
            log.debug("cannot keep the manifest of {}: {}", manifest.content().shortForm(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Throws a {@link FileInDoubtException} while the file is being hashed. */
    Manifest manifest(ContentId id, FileBytes bytes) throws IOException {
        synchronized (this) {
            Manifest known = open.get(id);
            if (known != null) return known;
        }
        Path file = manifestFile(id);
        await(file, id, draft -> {
            byte[] known = bytes instanceof FileSource.Hashed place ? chunkHashesOf(id.layout(), place) : null;
            byte[] hashes = known != null
                            && MerkleTree.contentRoot(id.layout(), known).equals(id.root())
                    ? known
                    : ChunkHasher.hash(id.layout(), ChunkSet.all(id.chunkCount()), bytes::read, HashProgress.NONE);
            Manifests.prove(id, hashes);
            Files.write(draft, hashes);
        });
        try {
            return remember(Manifests.prove(id, Files.readAllBytes(file)));
        } catch (UnprovenException e) {
            Files.delete(file); // a power cut has damaged it
            throw new FileInDoubtException(id.shortForm() + " is being hashed");
        }
    }

    /** Reads only the last chunk, whose last block may be short. */
    private static byte[] chunkHashesOf(ChunkLayout layout, FileSource.Hashed place) throws IOException {
        ByteBuffer hashes = ByteBuffer.allocate(layout.chunkCount() * Digest.BYTES);
        for (int number = 0; number < layout.chunkCount(); number++) {
            ChunkIndex chunk = new ChunkIndex(number);
            byte[] blocks = number == layout.chunkCount() - 1
                    ? BlockHasher.hashesOf(place::read, layout, new BlockRun(chunk, 0, layout.blockCount(chunk)))
                    : place.blockHashes(layout.chunkOffset(chunk) / ChunkLayout.BLOCK_BYTES, layout.blockCount(chunk));
            MerkleTree.chunkHash(layout, blocks).writeTo(hashes);
        }
        return hashes.array();
    }

    private synchronized Manifest remember(Manifest manifest) {
        open.putLast(manifest.content(), manifest);
        if (open.size() > MAX_OPEN_MANIFESTS) open.pollFirstEntry();
        return manifest;
    }

    /** Throws a {@link FileInDoubtException} while the file is being cut. */
    Path cutList(ContentId id, FileBytes bytes) throws IOException {
        Path file = folder.resolve("file-cuts-" + id);
        await(file, id, draft -> CutList.writeOfFile(bytes::read, id.sizeBytes(), draft));
        return file;
    }

    /** Hashes a file again, after a peer has complained. */
    void doubt(ContentId id, FileBytes bytes) {
        synchronized (this) {
            open.remove(id);
        }
        try {
            Files.deleteIfExists(manifestFile(id));
            manifest(id, bytes);
        } catch (IOException e) {
            log.debug("{} is in doubt: {}", id.shortForm(), e.toString());
        }
    }

    boolean isDamaged(ContentId id) {
        return damaged.computeIfPresent(id, (_, until) -> Instant.now().isBefore(until) ? until : null) != null;
    }

    private Path manifestFile(ContentId id) {
        return folder.resolve("file-manifest-" + id);
    }

    private void await(Path file, ContentId id, Computation computation) throws IOException {
        if (Files.exists(file)) return;
        try {
            running.computeIfAbsent(file, _ -> worker.submit(() -> compute(file, id, computation)))
                    .get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new FileInDoubtException(id.shortForm() + " is being hashed");
        } catch (ExecutionException | RejectedExecutionException e) {
            throw new IOException("cannot hash " + id.shortForm(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while hashing " + id.shortForm());
        }
    }

    private Path compute(Path file, ContentId id, Computation computation) throws IOException, InterruptedException {
        try {
            write(file, computation);
            return file;
        } catch (UnprovenException e) {
            damaged.put(id, Instant.now().plus(QUARANTINE));
            throw new IOException("the file does not have its id", e);
        } finally {
            running.remove(file);
        }
    }

    private void write(Path file, Computation computation) throws IOException, InterruptedException, UnprovenException {
        Path draft = Files.createTempFile(Files.createDirectories(folder), "next", "");
        try {
            computation.write(draft);
            DurableFiles.renameUnsynced(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
        worker.close();
    }
}
