package dev.fileswarm.agent.download.transfer;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.agent.swarm.tree.reuse.LocalFill;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a download what the library already holds of its content. Each chunk is tried once. Not thread-safe. */
@NullMarked
final class OwnChunks {
    private static final Logger log = LoggerFactory.getLogger(OwnChunks.class);

    /** A running download reports its progress between two steps of this size. */
    private static final long STEP_BYTES = 64 << 20;

    private final Library library;
    private final PartFile part;
    private final ChunkSet untried;
    private final Map<ChunkIndex, BitSet> sparse;

    OwnChunks(Library library, PartFile part, ChunkSet wanted, DownloadTarget target) {
        this.library = library;
        this.part = part;
        this.untried = wanted.copy();
        this.sparse = target instanceof DownloadTarget.Blocks blocks ? blocks.wanted() : Map.of();
    }

    /** Needs the manifest. Leaves what cannot be read, or has changed, to be fetched from peers. */
    void copy(AgentListener listener) throws IOException, InterruptedException {
        ChunkSet chunks = available();
        if (chunks.isEmpty()) return;
        if (sparse.isEmpty()) part.requireRoom(untried);
        untried.removeAll(chunks);
        listener.on(new AgentEvent.Note("copying from a local file with the same content"));
        String name = part.finalPath().getFileName().toString();
        fill(chunks, new HashingEvents(name, listener).as(StepProgress.COPYING));
    }

    /** Gives a running download some of the chunks that others have fetched since its start. Returns whether there were any. */
    boolean catchUp(RunningDownload engine) throws InterruptedException {
        ChunkSet available = available();
        if (available.isEmpty()) return false;
        if (part.manifest().isEmpty()) {
            findManifest().ifPresent(engine::foundManifest);
            return false;
        }
        ChunkSet chunks = ChunkSet.none(untried.chunkCount());
        available.stream()
                .limit(Math.ceilDiv(STEP_BYTES, part.content().layout().maxChunkLength()))
                .forEach(chunks::add);
        untried.removeAll(chunks);
        try {
            fill(chunks, HashProgress.NONE);
        } catch (IOException e) {
            log.info("cannot copy chunks of {} from another download: {}", part.content(), e.getMessage());
        }
        engine.filled(chunks);
        return true;
    }

    private ChunkSet available() {
        ChunkSet held =
                library.held(new ScopedContent(part.content(), part.scope())).copy();
        held.removeAll(part.held());
        return held.filter(untried::contains);
    }

    private void fill(ChunkSet chunks, HashProgress progress) throws IOException, InterruptedException {
        ContentSource own = library.find(part.content(), part.scope()).orElse(null);
        if (own == null) return;
        ChunkSet stillHeld = chunks.filter(own.held()::contains); // a source may have ended since they were chosen
        LocalFill.run(own::readBlocksAt, part, stillHeld, sparse, progress);
        if (chunks.stream().anyMatch(part::isCorrupt)) own.doubted();
    }

    /** Returns whether the part file has its manifest, or could get it from the library. */
    boolean provideManifest() throws StoreException {
        if (part.manifest().isPresent()) return true;
        Optional<Manifest> found = findManifest();
        if (found.isPresent()) part.manifest(found.get());
        return found.isPresent();
    }

    private Optional<Manifest> findManifest() {
        // A part of a tree has the manifest even if it fills no chunk.
        ContentSource own = library.find(part.content(), part.scope())
                .filter(source -> !source.held().isEmpty())
                .or(() -> library.providers(part.content(), part.scope()).stream()
                        .filter(provider -> provider.reason() == Provider.Reason.TREE)
                        .map(Provider::source)
                        .findFirst())
                .orElse(null);
        if (own == null) return Optional.empty();
        try {
            byte[] hashes = own.chunkHashes(0, part.content().layout().chunkCount());
            return hashes == null ? Optional.empty() : Optional.of(Manifests.prove(part.content(), hashes));
        } catch (IOException | UnprovenException e) {
            log.debug("cannot copy {} from a local file: {}", part.content(), e.getMessage());
            return Optional.empty();
        }
    }
}
