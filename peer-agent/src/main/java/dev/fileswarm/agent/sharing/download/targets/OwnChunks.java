package dev.fileswarm.agent.sharing.download.targets;

import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.swarm.library.Hold;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.tree.reuse.LocalFill;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a download what the library already holds of its content. */
@NullMarked
record OwnChunks(Library library) {
    private static final Logger log = LoggerFactory.getLogger(OwnChunks.class);

    /** Leaves what cannot be read, or has changed, to be fetched from peers. */
    void copy(ChunkSet wanted, PartFile part, AgentListener listener) throws IOException, InterruptedException {
        ContentSource own = library.find(part.content(), part.scope()).orElse(null);
        if (own == null) return;
        ChunkSet chunks = own.held().filter(wanted::contains);
        chunks.removeAll(part.held());
        if (chunks.isEmpty() || !provideManifest(part)) return;
        part.requireRoom(wanted);
        listener.on(new AgentEvent.Note("copying from a local file with the same content"));
        String name = part.finalPath().getFileName().toString();
        LocalFill.run(
                (into, offset) -> read(own, into, offset),
                part,
                chunks,
                new HashingEvents(name, listener).as(StepProgress.COPYING));
        if (chunks.stream().anyMatch(part::isCorrupt)) own.doubted();
    }

    private static void read(ContentSource own, ByteBuffer into, long offset) throws IOException {
        ChunkLayout layout = own.content().layout();
        ChunkIndex chunk = layout.chunkAt(offset);
        int first = (int) ((offset - layout.chunkOffset(chunk)) / ChunkLayout.BLOCK_BYTES);
        own.read(new BlockRun(chunk, first, Math.ceilDiv(into.remaining(), ChunkLayout.BLOCK_BYTES)), into);
    }

    /** Returns whether the part file has its manifest, or could get it from the library. */
    boolean provideManifest(PartFile part) throws StoreException {
        if (part.manifest().isPresent()) return true;
        // A part of a tree has the manifest even if it fills no chunk.
        ContentSource own = library.find(part.content(), part.scope())
                .filter(source -> !source.held().isEmpty())
                .or(() -> library.holds(part.content(), part.scope()).stream()
                        .filter(hold -> hold.reason() == Hold.Reason.TREE)
                        .map(Hold::source)
                        .findFirst())
                .orElse(null);
        if (own == null) return false;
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
}
