package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.content.ContentId;
import java.util.Optional;

/** One content that is followed on a connection: who hears of it, how it wants its blocks, and what came. */
final class Following {
    final ContentId content;
    final Follower follower;
    final TransportChoice choice;
    final Optional<IncomingDeltas> deltas;
    private long tcpBytes; // guarded by the connection's lock
    private long udpBytes; // guarded by the connection's lock
    private int tcpLanes; // guarded by the connection's lock

    Following(ContentId content, Follower follower, TransportChoice choice) {
        this.content = content;
        this.follower = follower;
        this.choice = choice;
        this.deltas = follower.base().map(IncomingDeltas::new);
    }

    void came(boolean onLane, int bytes) {
        if (onLane) udpBytes += bytes;
        else tcpBytes += bytes;
    }

    void usedLanes(int count) {
        tcpLanes = Math.max(tcpLanes, count);
    }

    int tcpLanes() {
        return tcpLanes;
    }

    long tcpBytes() {
        return tcpBytes;
    }

    long udpBytes() {
        return udpBytes;
    }
}
