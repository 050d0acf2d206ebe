package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.selection.RateMeter;
import dev.fileswarm.agent.peer.transfer.Datagrams;

/** Makes shares of the last seconds out of one link's counters, which run for as long as the link does. Pure; not thread-safe. */
final class LinkMeter {
    private static final double MIN_PACKETS_PER_SECOND = Datagrams.TELLING / Gauges.MEMORY_SECONDS;

    private final RateMeter working;
    private final RateMeter received;
    private final RateMeter missed;
    private long workedNanos;
    private Datagrams lane;

    /** @param lane as it is before anything is asked for */
    LinkMeter(Datagrams lane, long nowNanos) {
        this.working = new RateMeter(Gauges.MEMORY_SECONDS, nowNanos);
        this.received = new RateMeter(Gauges.MEMORY_SECONDS, nowNanos);
        this.missed = new RateMeter(Gauges.MEMORY_SECONDS, nowNanos);
        this.lane = lane;
    }

    /** @param workedNanosNow how long the link's blocks were being hashed and written, in all */
    void sample(long workedNanosNow, Datagrams now, long nowNanos) {
        working.add(workedNanosNow - workedNanos, nowNanos);
        workedNanos = workedNanosNow;

        boolean isAnotherLane = now.received() < lane.received();
        Datagrams before = isAnotherLane ? Datagrams.NONE : lane;
        received.add(now.received() - before.received(), nowNanos);
        missed.add(now.missed() - before.missed(), nowNanos); // less than none where some came late
        lane = now;
    }

    LinkGauge gauge() {
        double waitingShare = Math.min(1, working.perSecond() / 1e9);
        double lostPackets = Math.max(0, missed.perSecond());
        double packets = received.perSecond() + lostPackets;
        return packets < MIN_PACKETS_PER_SECOND
                ? new LinkGauge(waitingShare, 0, 0)
                : new LinkGauge(waitingShare, lostPackets / packets, lane.rttNanos() / 1e9);
    }
}
