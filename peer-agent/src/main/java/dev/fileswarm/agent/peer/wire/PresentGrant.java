package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Grant;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** The sender's grant for its requests about one content. It applies until the next one, or until the sender stops following. */
@NullMarked
public record PresentGrant(ContentId content, String grant) implements Frame {
    public PresentGrant {
        Check.range("grant", grant.getBytes(StandardCharsets.UTF_8).length, 0, Grant.MAX_TEXT_BYTES);
    }
}
