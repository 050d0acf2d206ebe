package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;

/**
 * All that the sender holds of a content now.
 *
 * @param held handed over with the frame: whoever made it changes it no more
 */
public record Have(ContentId content, ChunkSet held) implements Frame {
    public Have {
        int chunks = content.layout().chunkCount();
        if (held.chunkCount() != chunks) {
            throw Check.unexpected("map", chunks + " chunks", held.chunkCount() + " chunks");
        }
    }
}
