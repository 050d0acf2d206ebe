package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.name.PeerName;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Divides chunks among importers by rendezvous hashing. Each chunk has its own order of importers, on which all agents agree without
 * a message. When an importer leaves, only its chunks move, and they spread over all the others.
 *
 * <p>Agents of different releases divide one content, so the weights must never change.
 */
@NullMarked
final class Shares {
    private Shares() {}

    /** Returns how many of the others come before {@code self} for the chunk: 0 if it is in this importer's share. */
    static int position(int chunk, PeerName self, List<PeerName> others) {
        long own = weight(chunk, self);
        int position = 0;
        for (PeerName other : others) {
            if (weight(chunk, other) > own) position++;
        }
        return position;
    }

    /** Mixes with the finalizer of SplitMix64. */
    private static long weight(int chunk, PeerName importer) {
        long bits = ((long) importer.lowerCase().hashCode() << 32) | chunk;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
