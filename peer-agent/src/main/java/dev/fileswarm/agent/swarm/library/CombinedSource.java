package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Several partial sources of one content, served as one that holds every chunk that any of them holds. Remote ones come last. */
record CombinedSource(List<ContentSource> sources) implements ContentSource {
    @Override
    public ContentId content() {
        return sources.getFirst().content();
    }

    @Override
    public ChunkSet held() {
        ChunkSet held = ChunkSet.none(content().layout().chunkCount());
        sources.forEach(source -> held.addAll(source.held()));
        return held;
    }

    @Override
    public boolean isRemote() {
        return sources.getLast().isRemote()
                && sources.stream()
                        .noneMatch(source -> !source.isRemote() && source.held().isComplete());
    }

    @Override
    public boolean prepare(BlockRun run) throws InterruptedException {
        try {
            return !sources.getLast().isRemote() || holderOf(run.chunk()).prepare(run);
        } catch (ChunkWithdrawnException e) {
            return true; // the read reports it
        }
    }

    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        holderOf(run.chunk()).read(run, into);
    }

    @Override
    public byte @Nullable [] chunkHashes(int first, int count) throws IOException {
        for (ContentSource source : sources) {
            byte[] hashes = source.chunkHashes(first, count);
            if (hashes != null) return hashes;
        }
        return null;
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        return holderOf(chunk).blockHashes(chunk, first, count);
    }

    @Override
    public void doubted() {
        sources.forEach(ContentSource::doubted);
    }

    private ContentSource holderOf(ChunkIndex chunk) throws ChunkWithdrawnException {
        return sources.stream()
                .filter(source -> source.held().contains(chunk))
                .findFirst()
                .orElseThrow(ChunkWithdrawnException::new);
    }
}
