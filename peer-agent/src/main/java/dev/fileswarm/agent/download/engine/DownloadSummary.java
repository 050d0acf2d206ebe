package dev.fileswarm.agent.download.engine;

import dev.fileswarm.agent.transfer.Carried;
import java.time.Duration;
import java.util.List;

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
    /** Adds the totals of an earlier run for the same content. */
    public DownloadSummary after(DownloadSummary earlier) {
        return new DownloadSummary(
                end,
                receivedBytes + earlier.receivedBytes,
                duplicateBytes + earlier.duplicateBytes,
                duration.plus(earlier.duration),
                peers.isEmpty() ? earlier.peers : peers,
                carried.plus(earlier.carried),
                wireBytes + earlier.wireBytes);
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
