package dev.fileswarm.agent.peer.transport;

import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.OptionalLong;

/** An encrypted connection to whoever has {@link #remoteKey}. */
public interface Link extends FrameChannel {
    /** The key that the other side proved to have. */
    PeerKey remoteKey();

    /** Whether this side dialled. */
    boolean isDialled();

    /** Whether this connection was dialled as a TCP lane of another link. */
    boolean isLane();

    /** Dials the address of this link again, for a TCP lane. The caller checks whose key answered. */
    Link dialLane() throws IOException;

    /** Whether an upload limit applies to what this side sends. */
    boolean isUploadLimited();

    /** The shortest round trip so far, in ns, without the time that either side's code takes; empty where nobody knows. */
    OptionalLong leastRttNanos();

    /**
     * Whether this machine has lost the address that the connection goes from, as when it changes networks: nothing comes any more,
     * and yet sending does not fail. Asked again and again, by one thread.
     */
    default boolean isStranded() {
        return false;
    }

    /** Waits until the other side has closed its direction, throwing away what still comes. Called by the receiving thread. */
    void drain() throws IOException;

    /**
     * Bytes that both ends of this connection can compute from the context, and nobody else.
     *
     * @throws IOException if the connection cannot give them
     */
    byte[] exportKeys(byte[] context, int length) throws IOException;
}
