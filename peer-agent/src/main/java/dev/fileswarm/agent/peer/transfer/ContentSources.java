package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the bytes that a peer may read. */
@NullMarked
@FunctionalInterface
public interface ContentSources {
    /** Null if nothing of the content is held publicly or in the scope. */
    @Nullable
    ContentSource find(ContentId content, Scope scope);

    /** The files that are held under an artifact's id; empty unless the scope may read them. */
    default Optional<FilesById> filesOf(ContentId artifact, Scope scope, @Nullable PeerKey reader) {
        return Optional.empty();
    }
}
