package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A running download as a source: what is verified already goes on to others. */
record PartFileSource(PartFile file) implements ContentSource {
    @Override
    public ContentId content() {
        return file.content();
    }

    @Override
    public ChunkSet held() {
        return file.held();
    }

    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        try {
            file.read(run, into);
        } catch (IOException e) {
            throw unlessClosed(e);
        }
    }

    @Override
    public byte[] chunkHashes(int first, int count) {
        return file.chunkHashes(first, count);
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        try {
            return file.blockHashes(chunk, first, count);
        } catch (IOException e) {
            throw unlessClosed(e);
        }
    }

    /** A download closes its files under its readers. Their next request finds the finished copy. */
    private IOException unlessClosed(IOException failure) {
        return file.isClosed() ? new FileInDoubtException("its download has just ended") : failure;
    }
}
