package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A content that is only announced: it has no bytes to read. */
public interface Marker extends ContentSource {
    /** The mark of a complete copy of a version that has no body. */
    record OfVersion(ContentId content) implements Marker {
        @Override
        public ChunkSet held() {
            return ChunkSet.all(content.chunkCount());
        }
    }

    @Override
    default void read(BlockRun run, ByteBuffer into) throws IOException {
        throw new ChunkWithdrawnException();
    }

    @Override
    default byte[] chunkHashes(int first, int count) throws IOException {
        throw new ChunkWithdrawnException();
    }

    @Override
    default byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        throw new ChunkWithdrawnException();
    }
}
