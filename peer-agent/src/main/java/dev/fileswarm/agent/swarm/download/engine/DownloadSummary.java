package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.transfer.Carried;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a download came to.
 *
 * @param receivedBytes bytes that came over the network in it, without duplicates and what was bad
 * @param duplicateBytes bytes that came twice
 * @param carried which transport carried how much, with duplicates
 * @param wireBytes the bytes of all blocks as they crossed the network, compressed or not
 */
public record DownloadSummary(
        DownloadEnd end,
        long receivedBytes,
        long duplicateBytes,
        Duration duration,
        List<PeerProgress> peers,
        Carried carried,
        long wireBytes) {
    public static final DownloadSummary NOTHING = new DownloadSummary(
            new DownloadEnd.ChosenChunksFetched(), 0, 0, Duration.ZERO, List.of(), Carried.NOTHING, 0);

    /** Adds the totals of an earlier run for the same content. */
    public DownloadSummary after(DownloadSummary earlier) {
        Map<PeerName, PeerProgress> byName = new LinkedHashMap<>();
        for (PeerProgress peer : earlier.peers) byName.put(peer.peer(), peer);
        for (PeerProgress peer : peers) {
            byName.merge(
                    peer.peer(),
                    peer,
                    (before, now) -> new PeerProgress(
                            now.peer(), before.bytes() + now.bytes(), now.bytesPerSecond(), now.isLinked()));
        }
        return new DownloadSummary(
                end,
                receivedBytes + earlier.receivedBytes,
                duplicateBytes + earlier.duplicateBytes,
                duration.plus(earlier.duration),
                List.copyOf(byName.values()),
                carried.plus(earlier.carried),
                wireBytes + earlier.wireBytes);
    }

    /** For runs that have overlapped. */
    public DownloadSummary lasting(Duration whole) {
        return new DownloadSummary(end, receivedBytes, duplicateBytes, whole, peers, carried, wireBytes);
    }

    DownloadSummary over(Carried transports, long savedBytes) {
        return new DownloadSummary(
                end,
                receivedBytes,
                duplicateBytes,
                duration,
                peers,
                transports,
                Math.max(0, transports.bytes() - savedBytes));
    }
}
