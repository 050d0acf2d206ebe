package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.selection.Demand;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.util.BitSet;
import java.util.Map;
import java.util.function.Supplier;

/** Where what is fetched goes in the end. */
public sealed interface DownloadTarget {
    /** Under its final name. @param force whether a file of that name is replaced */
    record ToFile(boolean force) implements DownloadTarget {}

    /** Stays in the part file, which the caller finishes. That has its manifest afterwards, even if no chunk was wanted. */
    record InPlace() implements DownloadTarget {}

    /** As {@link InPlace}, but of each wanted chunk only these blocks are fetched. The caller has to verify them. */
    record Blocks(Map<ChunkIndex, BitSet> wanted) implements DownloadTarget {}

    /**
     * Stays in the part file. The plan wants no chunk; the supplier says on the owner thread, at each turn, which are wanted. The
     * download ends when it has wanted none for a while.
     */
    record OnDemand(Supplier<Demand> demand) implements DownloadTarget {}
}
