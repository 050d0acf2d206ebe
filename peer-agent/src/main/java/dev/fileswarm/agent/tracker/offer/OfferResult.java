package dev.fileswarm.agent.tracker.offer;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.content.ContentId;

/** What became of one offered file. */
public record OfferResult(ContentId content, String name, String status) {
    public OfferResult {
        Required.field("content", content);
        Required.field("name", name);
    }

    /** Whether it was offered before, so that nothing changed. */
    public boolean isRepeated() {
        return "already-offered".equals(status);
    }
}
