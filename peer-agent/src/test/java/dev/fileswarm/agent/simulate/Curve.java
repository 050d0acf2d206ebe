package dev.fileswarm.agent.simulate;

import dev.fileswarm.protocol.content.ChunkSet;
import java.util.List;
import java.util.Locale;

/** Prints, as the time passes, how busy the lines are and how far the chunks have come: what a last peer's time does not tell. */
final class Curve {
    static final long PAUSE_NANOS = Agenda.SECOND / 4;

    private final SimulatedPeer seed;
    private final List<SimulatedPeer> peers;
    private long seedBusyNanos;
    private long busyNanos;

    Curve(SimulatedPeer seed, List<SimulatedPeer> peers) {
        this.seed = seed;
        this.peers = peers;
    }

    /** Called once a pause. */
    void print(long nowNanos) {
        long seedBusyBefore = seedBusyNanos;
        long busyBefore = busyNanos;
        seedBusyNanos = seed.up.busyNanos();
        busyNanos = peers.stream().mapToLong(peer -> peer.up.busyNanos()).sum();
        int[] held =
                peers.stream().mapToInt(peer -> peer.held().size()).sorted().toArray();
        ChunkSet out = peers.getFirst().held().copy();
        peers.forEach(peer -> out.addAll(peer.held()));
        System.out.printf(
                Locale.ROOT,
                "  %6.2f s: holder sends %3.0f %%, others %3.0f %%; %d chunks are out, %d to %d held, median %d%n",
                nowNanos / 1e9,
                100.0 * (seedBusyNanos - seedBusyBefore) / PAUSE_NANOS,
                100.0 * (busyNanos - busyBefore) / PAUSE_NANOS / peers.size(),
                out.size(),
                held[0],
                held[held.length - 1],
                held[held.length / 2]);
    }
}
