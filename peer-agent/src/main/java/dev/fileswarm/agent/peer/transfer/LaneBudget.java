package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.wire.LaneControl;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/** The limits on TCP lanes that the links of a pool share, and what those links have received together. Thread-safe. */
@NullMarked
final class LaneBudget {
    /** For all links together, in each direction. It bounds sockets and buffers. */
    static final int MAX_LANES = 32;

    /** The flows that an agent divides equally among the peers that it uploads to. */
    private static final int SHARED_FLOWS = 16;

    private final Semaphore inbound = new Semaphore(MAX_LANES);
    private final Semaphore outbound = new Semaphore(MAX_LANES);
    private final AtomicLong receivedBytes = new AtomicLong();
    private final IntSupplier receivers;
    private final ReconnectLimit openings;

    LaneBudget(IntSupplier receivers, Clock clock) {
        this.receivers = receivers;
        this.openings = new ReconnectLimit(clock);
    }

    /** Reserves a lane with a peer, unless all are taken or that peer's lanes open too often. */
    boolean tryAcquire(TcpLanes.Direction direction, PeerKey peer) {
        return !openings.isTooOften(peer) && permits(direction).tryAcquire();
    }

    void release(TcpLanes.Direction direction) {
        permits(direction).release();
    }

    /**
     * The lanes on which one link may send now. An upload limit gives every connection a turn, so under a limit a lane would take
     * bandwidth from the other receivers.
     */
    int fairShare(boolean isUploadLimited) {
        int peers = Math.max(1, receivers.getAsInt());
        if (isUploadLimited && peers > 1) return 0;
        return Math.clamp(SHARED_FLOWS / peers - 1L, 0, LaneControl.MAX_LANES);
    }

    /** Counts blocks that any link has received, and returns the total. */
    long countReceived(int bytes) {
        return receivedBytes.addAndGet(bytes);
    }

    private Semaphore permits(TcpLanes.Direction direction) {
        return direction == TcpLanes.Direction.INBOUND ? inbound : outbound;
    }
}
