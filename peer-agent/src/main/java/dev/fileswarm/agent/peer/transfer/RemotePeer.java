package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.List;

/**
 * An authenticated peer at the other end of an open link. Thread-safe; no method waits for the network.
 *
 * <p>Every answer comes to the {@link Follower} that was given to {@link #follow}. After {@link Follower#gone} no call does
 * anything.
 */
public interface RemotePeer {
    PeerName name();

    PeerKey key();

    /**
     * Asks what the peer holds of this content, and to be told when that changes. A follower follows one content, which may have several.
     * A grant covers all requests for its content, so followers of another scope are told that they are {@linkplain Follower#gone gone}.
     */
    void follow(ContentId content, Follower follower, TransportChoice choice);

    /** What came for a follower, over which transport. */
    Carried carried(Follower follower);

    /** The same for all followers of a content. */
    Carried carried(ContentId content);

    /** What came over UDP, and what did not. */
    Datagrams datagrams();

    /**
     * Ends following: the follower's open requests are cancelled, and it hears nothing more.
     *
     * @param why for the other side: any wish but {@link Follow.Wish#ON}
     */
    void unfollow(Follower follower, Follow.Wish why);

    /** Asks for blocks of a followed content. @return the request's number on this link */
    int request(Follower follower, BlockRun run);

    /** Asks for the hashes of {@code count} chunks from {@code first} on, at most 8,192. @return the request's number */
    int requestChunkHashes(Follower follower, int first, int count);

    /** Asks for the leaf hashes of blocks of one chunk, at most 8,192. @return the request's number */
    int requestBlockHashes(Follower follower, ChunkIndex chunk, int first, int count);

    /** Asks for files of the artifact whose id the follower follows. Returns the request's number, or 0 if the link has ended. */
    int requestFiles(Follower follower, FilesRequest.Kind kind, List<ContentId> files);

    /** Says that a content which is about to be followed is a file of this artifact. */
    void nameWithin(ContentId file, ContentId artifact);

    /** Withdraws a request; blocks that are already under way may still arrive. */
    void cancel(int request);
}
