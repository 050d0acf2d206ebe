package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.selection.SiteImports;
import dev.fileswarm.protocol.name.PeerName;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;

/** Counts the blocks that a download receives from other sites, as they cross the wire. The owner thread's. */
@NullMarked
final class ImportMeter {
    private final Map<PeerName, LongAdder> wireBytes = new HashMap<>();

    /** The counter for a peer's links, which any thread may add to. */
    LongAdder counterOf(PeerName peer) {
        return wireBytes.computeIfAbsent(peer, _ -> new LongAdder());
    }

    long importedBytes(SiteImports site) {
        return wireBytes.entrySet().stream()
                .filter(entry -> !site.isNeighbor(entry.getKey()))
                .mapToLong(entry -> Math.max(0, entry.getValue().sum()))
                .sum();
    }
}
