package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a peer reads one content.
 *
 * @param artifact the id of the artifact's files, if the peer has named the content as one of them
 * @param reader the key that the peer has proved
 */
@NullMarked
record Access(
        Scope scope, @Nullable ContentId artifact, @Nullable PeerKey reader) {
    static final Access PUBLIC = new Access(Scope.PUBLIC, null, null);
}
