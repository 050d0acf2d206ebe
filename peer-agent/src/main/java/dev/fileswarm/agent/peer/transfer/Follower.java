package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.signing.Scope;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Hears what one linked peer says about one content. Called on the reader of that link or of a lane, one call at a time; while a call
 * lasts nothing more is read from the link, which is how a slow disk holds back a fast peer.
 */
public interface Follower {
    /** The scope in which the received bytes are stored. Only its grant is shown to the peer. */
    default Scope scope() {
        return Scope.PUBLIC;
    }

    /** The base against which blocks may be requested. */
    default Optional<LocalBase> base() {
        return Optional.empty();
    }

    /** What the peer holds now; replaces what was known. The set is the callee's. */
    void holds(ChunkSet chunks);

    /** Chunks that the peer holds in addition. */
    void holdsMore(List<ChunkIndex> chunks);

    /** Chunks that the peer wants to be asked for first; none: whatever is liked. */
    void suggests(List<ChunkIndex> chunks);

    /**
     * Blocks that were asked for, not verified yet.
     *
     * @param blocks which blocks; part of the run of the request
     * @param data exactly their bytes; valid only until the call returns
     * @param last whether the request is complete with this
     */
    void blocks(int request, BlockRun blocks, ByteBuffer data, boolean last);

    /** The blocks of the next call came compressed, and took this many bytes fewer on the wire. */
    default void compressed(int savedBytes) {}

    /** Blocks of this size came as a delta that saved most of their bytes. */
    default void smallDelta(int sizeBytes) {}

    /** Hashes that were asked for, not proven yet: {@code hashes.length / 32} of them from {@code first} on. */
    void hashes(int request, int first, byte[] hashes);

    /** The peer has too much to do: ask again after the time. Ends the request. */
    void busy(int request, int retryAfterMillis);

    /** The peer will not answer this request. Ends the request. */
    void refused(int request, RefuseReason reason, String why);

    /** The link is closed; all open requests are lost. The last call. */
    void gone(CloseReason reason, String why);
}
