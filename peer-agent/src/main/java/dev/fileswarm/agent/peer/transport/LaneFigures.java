package dev.fileswarm.agent.peer.transport;

/**
 * How a lane does.
 *
 * @param rttNanos the round trip, smoothed; 0 while unknown
 * @param leastRttNanos the shortest that was seen; 0 while unknown
 * @param sentPackets those that have to be acknowledged
 * @param lostPackets of those
 * @param receivedPackets all that came
 * @param missedPackets what the other side sent meanwhile and did not come
 * @param renewals how often this side went over to fresh keys
 */
public record LaneFigures(
        long rttNanos,
        long leastRttNanos,
        long sentPackets,
        long lostPackets,
        long receivedPackets,
        long missedPackets,
        long renewals) {
    /** Of fewer packets than this, one that got lost says nothing of the path. */
    public static final int MIN_PACKETS = 100;

    /** The share of packets that did not arrive, in the direction that had more of them; NaN where those were too few to tell. */
    public double lossShare() {
        long came = receivedPackets + missedPackets;
        if (Math.max(came, sentPackets) < MIN_PACKETS) return Double.NaN;
        return came > sentPackets ? (double) missedPackets / came : (double) lostPackets / sentPackets;
    }
}
