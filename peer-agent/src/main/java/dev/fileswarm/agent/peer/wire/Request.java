package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ContentId;
import java.util.Optional;

/**
 * Asks for blocks of one chunk.
 *
 * @param request a number that the asker does not use for another open request
 * @param base present only for a peer that has announced {@link AcceptCompression#DELTAS}
 */
public record Request(int request, ContentId content, BlockRun run, Optional<DeltaBase> base) implements Frame {
    public static final int MAX_BLOCKS = 64;

    /** Requests that one side may have open on a link, those for hashes included. */
    public static final int MAX_OPEN = 1_024;

    public Request {
        Check.range("blocks", run.blockCount(), 1, MAX_BLOCKS);
    }

    public Request(int request, ContentId content, BlockRun run) {
        this(request, content, run, Optional.empty());
    }
}
