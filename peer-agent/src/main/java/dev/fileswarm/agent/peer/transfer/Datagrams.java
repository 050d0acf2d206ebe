package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.transport.LaneFigures;

/**
 * What a peer has sent over a link's lane since that began, of all contents together.
 *
 * @param missed those that did not come, so far
 * @param rttNanos the round trip, smoothed; 0 while unknown
 */
public record Datagrams(long received, long missed, long rttNanos) {
    /** Of fewer than these, one that got lost says nothing of the path. */
    public static final int TELLING = LaneFigures.MIN_PACKETS;

    public static final Datagrams NONE = new Datagrams(0, 0, 0);

    /** @param lane null if there was none that worked */
    static Datagrams of(LaneFigures lane) {
        return lane == null ? NONE : new Datagrams(lane.receivedPackets(), lane.missedPackets(), lane.rttNanos());
    }
}
