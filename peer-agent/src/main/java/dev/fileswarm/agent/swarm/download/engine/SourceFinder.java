package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Knows who holds a content now. Asked every few seconds, on a thread that may wait, one call at a time. */
@FunctionalInterface
public interface SourceFinder {
    /**
     * Online peers, other than this one, that hold some of the missing chunks: a bounded, useful sample.
     *
     * @throws SourcesUnavailableException if nobody can be asked right now, or no agent serves the content
     */
    List<Source> find(ContentId content, ChunkSet missing) throws SourcesUnavailableException, InterruptedException;

    /** Whether this machine is known to have a site. Does not wait. */
    default boolean hasSite() {
        return false;
    }

    /**
     * Asks for the machines in this one's site. Empty if it has no site, or the tracker does not answer.
     *
     * @param found what {@link #find} has just returned
     */
    default Optional<Neighborhood> findNeighbors(
            ContentId content, SiteQuery query, Instant startedAt, List<Source> found) {
        return Optional.empty();
    }

    /** Some who are linked already and known to hold it, so that they can be asked while others are looked for. Does not wait. */
    default List<RemotePeer> atHand(ContentId content) {
        return List.of();
    }
}
