package dev.fileswarm.agent.service.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.peer.transfer.Carried;
import java.util.Locale;

/**
 * Which transport carried how much of a download, with duplicates.
 *
 * @param udpLossPercent the share of datagrams that did not arrive; null where too few were sent to tell
 * @param udpRttMillis the round trip; null where none were sent
 * @param tcpLanes the most TCP lanes that one link had at once; null without any
 */
public record Transports(
        long tcpBytes,
        long udpBytes,
        Double udpLossPercent,
        Double udpRttMillis,
        @JsonInclude(JsonInclude.Include.NON_NULL) Integer tcpLanes) {
    public static Transports of(Carried carried) {
        Integer tcpLanes = carried.tcpLanes() == 0 ? null : carried.tcpLanes();
        if (carried.udpBytes() == 0) return new Transports(carried.tcpBytes(), 0, null, null, tcpLanes);
        return new Transports(
                carried.tcpBytes(),
                carried.udpBytes(),
                Double.isNaN(carried.udpLossShare())
                        ? null
                        : (Double) (Math.round(carried.udpLossShare() * 10_000) / 100.0),
                Math.round(carried.udpRttNanos() / 1e4) / 100.0,
                tcpLanes);
    }

    /** The words that follow "TCP" in a message; none without lanes. */
    public String withLanes() {
        return tcpLanes == null ? "" : Carried.withLanes(tcpLanes);
    }

    /** For people, where something went over UDP. */
    public String udpQuality() {
        String loss = udpLossPercent == null ? "" : String.format(Locale.ROOT, "loss %.1f %%, ", udpLossPercent);
        return String.format(Locale.ROOT, "(%sround trip %.0f ms)", loss, udpRttMillis);
    }
}
