package dev.fileswarm.agent.peer.wire;

import org.jspecify.annotations.NullMarked;

/** Where the answer to a request travels: on the link itself, on its UDP lane, or on the TCP lane with this id. */
@NullMarked
public record Route(long id) {
    public static final Route LINK = new Route(0);
    public static final Route UDP = new Route(1);

    public static final long FIRST_TCP_LANE = 2;

    public static Route tcpLane(long id) {
        Check.range("lane", id, FIRST_TCP_LANE, Long.MAX_VALUE);
        return new Route(id);
    }

    public boolean isTcpLane() {
        return id >= FIRST_TCP_LANE;
    }
}
