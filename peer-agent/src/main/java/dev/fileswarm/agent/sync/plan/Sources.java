package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.protocol.content.ContentId;
import org.jspecify.annotations.NullMarked;

/** Gets the bytes of files, from this machine or from other members. No method waits. */
@NullMarked
public interface Sources {
    /** How near a content is. A change goes to {@link Replica#supplyChanged}. */
    enum Supply {
        /** It can be placed, whatever becomes of its source. */
        READY,
        COMING,
        NO_ROOM,
        NO_SOURCE,
        /** It has had no source for a minute. */
        GONE
    }

    /** Begins to fetch a content unless it has begun, and goes on for as long as a row wants it. */
    Supply want(ContentId content);

    /** Whether this machine has been unable to serve a content that it has published, for a minute. */
    boolean isLost(ContentId content);

    /** Whether a machine will not mend its entries, since it is no longer a writer. An unknown author is absent if all writers are online. */
    boolean isAbsent(String author);

    /** Whether history has this content as a former state of the path. */
    boolean isFormer(String path, ContentId content);
}
