package dev.fileswarm.agent.download.targets;

import dev.fileswarm.agent.hash.Manifests;
import dev.fileswarm.agent.hash.UnprovenException;
import dev.fileswarm.agent.model.BlockRun;
import dev.fileswarm.agent.model.ChunkIndex;
import dev.fileswarm.agent.model.ChunkLayout;
import dev.fileswarm.agent.model.ChunkSet;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.store.Accepted;
import dev.fileswarm.agent.store.PartFile;
import dev.fileswarm.agent.store.StoreException;
import dev.fileswarm.agent.transfer.ContentSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies into an unfinished file what this peer shares already; it is verified like what others send. */
public final class OwnChunks {
    private static final Logger log = LoggerFactory.getLogger(OwnChunks.class);
    private static final int PIECE_BLOCKS = 64;

    private final Function<ContentId, Optional<ContentSource>> shared;

    public OwnChunks(Function<ContentId, Optional<ContentSource>> shared) {
        this.shared = shared;
    }

    /** Leaves out what cannot be read, or is not what it was: others are asked for that. */
    void copy(ChunkSet wanted, PartFile part, AgentListener listener) throws StoreException, InterruptedException {
        Optional<ContentSource> own = shared.apply(part.content());
        if (own.isEmpty()) return;
        ChunkSet missing = wanted.copy();
        missing.removeAll(part.held());
        int[] chunks = missing.indexes().filter(own.get().held()::contains).toArray();
        if (chunks.length == 0 || !hasManifest(part, own.get())) return;
        part.requireRoom(wanted);
        for (int chunk : chunks) {
            if (!copy(new ChunkIndex(chunk), own.get(), part, listener)) return;
            if (chunk == chunks[0]) listener.on(new AgentEvent.Note("copying from a local file with the same content"));
        }
    }

    /** Returns whether the part file has its manifest, or could get it from what this peer shares. */
    boolean provideManifest(PartFile part) throws StoreException {
        Optional<ContentSource> own =
                shared.apply(part.content()).filter(source -> !source.held().isEmpty());
        return part.manifest().isPresent() || (own.isPresent() && hasManifest(part, own.get()));
    }

    private static boolean hasManifest(PartFile part, ContentSource own) throws StoreException {
        if (part.manifest().isPresent()) return true;
        try {
            byte[] hashes = own.chunkHashes(0, part.content().layout().chunkCount());
            part.manifest(Manifests.prove(part.content(), hashes));
            return true;
        } catch (StoreException e) {
            throw e;
        } catch (IOException | UnprovenException e) {
            log.info("cannot copy {} from a local file: {}", part.content(), e.getMessage());
            return false;
        }
    }

    private static boolean copy(ChunkIndex chunk, ContentSource own, PartFile part, AgentListener listener)
            throws StoreException, InterruptedException {
        ChunkLayout layout = part.content().layout();
        String name = part.finalPath().getFileName().toString();
        int blocks = layout.blockCount(chunk);
        for (int first = 0; first < blocks; first += PIECE_BLOCKS) {
            if (Thread.interrupted()) throw new InterruptedException("copying");
            BlockRun run = new BlockRun(chunk, first, Math.min(PIECE_BLOCKS, blocks - first));
            ByteBuffer piece = ByteBuffer.allocate((int) layout.lengthOf(run));
            if (!read(own, run, piece)) return false;
            if (part.accept(run, piece.flip()) == Accepted.CORRUPT) {
                part.forget(chunk);
                own.doubted();
                return false;
            }
            listener.on(new AgentEvent.Hashing(name, part.receivedBytes(), layout.sizeBytes()));
        }
        return true;
    }

    private static boolean read(ContentSource own, BlockRun run, ByteBuffer into) {
        try {
            own.read(run, into);
            return true;
        } catch (IOException e) {
            log.info("cannot copy {} from a local file: {}", own.content(), e.getMessage());
            return false;
        }
    }
}
