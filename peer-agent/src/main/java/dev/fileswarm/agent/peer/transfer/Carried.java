package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.transport.LaneFigures;
import java.util.Locale;

/**
 * How much of a content went over a link, and over which transport.
 *
 * @param udpLossShare the share of datagrams that did not arrive; NaN where they were too few to tell
 * @param udpRttNanos the round trip over UDP; 0 where nothing went that way
 * @param tcpLanes the most TCP lanes that one link had at once
 */
public record Carried(long tcpBytes, long udpBytes, double udpLossShare, long udpRttNanos, int tcpLanes) {
    public static final Carried NOTHING = new Carried(0, 0, 0, 0, 0);

    /** @param lane how the lane did; null if there was none that worked */
    static Carried of(long tcpBytes, long udpBytes, LaneFigures lane, int tcpLanes) {
        return lane == null || udpBytes == 0
                ? new Carried(tcpBytes, udpBytes, 0, 0, tcpLanes)
                : new Carried(tcpBytes, udpBytes, lane.lossShare(), lane.rttNanos(), tcpLanes);
    }

    public long bytes() {
        return tcpBytes + udpBytes;
    }

    /** The words that follow "TCP" in a message; none without lanes. */
    public static String withLanes(int count) {
        return count == 0 ? "" : " with " + count + (count == 1 ? " lane" : " lanes");
    }

    /** For logs. */
    @Override
    public String toString() {
        if (udpBytes == 0) return tcpBytes + " bytes over TCP" + withLanes(tcpLanes);
        String loss =
                Double.isNaN(udpLossShare) ? "" : String.format(Locale.ROOT, "loss %.1f %%, ", 100 * udpLossShare);
        return String.format(
                Locale.ROOT,
                "%d bytes over UDP (%sround trip %.0f ms) and %d over TCP%s",
                udpBytes,
                loss,
                udpRttNanos / 1e6,
                tcpBytes,
                withLanes(tcpLanes));
    }

    /** Both together; loss and round trip are those of the one with more over UDP. */
    public Carried plus(Carried other) {
        Carried main = udpBytes >= other.udpBytes ? this : other;
        return new Carried(
                tcpBytes + other.tcpBytes,
                udpBytes + other.udpBytes,
                main.udpLossShare,
                main.udpRttNanos,
                Math.max(tcpLanes, other.tcpLanes));
    }
}
