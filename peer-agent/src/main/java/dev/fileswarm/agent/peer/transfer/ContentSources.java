package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the bytes that a peer may read. */
@NullMarked
@FunctionalInterface
public interface ContentSources {
    /** Null if nothing of the content is held publicly or in the scope. */
    @Nullable
    ContentSource find(ContentId content, Scope scope);
}
