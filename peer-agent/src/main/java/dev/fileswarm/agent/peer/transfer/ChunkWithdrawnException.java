package dev.fileswarm.agent.peer.transfer;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** A source no longer holds the chunk that was being read, but may still hold others. */
@NullMarked
public final class ChunkWithdrawnException extends IOException {
    public ChunkWithdrawnException() {
        super("the chunk is no longer held");
    }
}
