package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.session.SessionTimes;
import java.time.Duration;

/**
 * Bounds of a pool.
 *
 * @param software name and version of this program, told to other peers
 * @param maxLinks links at once; one more is turned away. Those that this peer dials count for themselves
 * @param maxLinksFetching with how many links callers are turned away while this peer has dialled others, and so fetches: were
 *     there no end to those who find who held something first, they would be the hubs of the swarm
 * @param maxUnopenedLinks accepted links without a good HELLO; the oldest gives way
 * @param maxUploadLinks links that are ever served at once (see {@link UploadSlots}); requests of others are answered BUSY
 * @param maxReads reads for uploads at once
 * @param readPatience how long a request waits for its turn to read before it is answered BUSY
 * @param busyRetry after which time a peer that was told BUSY may ask again, at least (see {@link BusyPause})
 * @param farewell how long a link stays open for a goodbye to arrive
 * @param writeStall without any progress in sending, before giving up
 * @param uploadPause without a request, before an upload counts as finished
 * @param idle without anything followed, before a link is closed
 */
public record PoolSettings(
        String software,
        int maxLinks,
        int maxLinksFetching,
        int maxUnopenedLinks,
        int maxUploadLinks,
        int maxReads,
        Duration readPatience,
        Duration busyRetry,
        Duration farewell,
        Duration writeStall,
        Duration uploadPause,
        Duration idle,
        SessionTimes times,
        Compression compression) {

    public static PoolSettings standard(String software, Compression compression) {
        return new PoolSettings(
                software,
                200,
                50,
                64,
                200,
                8,
                Duration.ofSeconds(5),
                Duration.ofMillis(250),
                Duration.ofSeconds(2),
                Duration.ofSeconds(60),
                Duration.ofSeconds(5),
                Duration.ofMinutes(5),
                SessionTimes.standard(),
                compression);
    }
}
