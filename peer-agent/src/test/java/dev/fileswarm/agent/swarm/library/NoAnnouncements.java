package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;

/** For a library without a tracker and without peers. */
public record NoAnnouncements() implements Library.Announcements {
    @Override
    public void held(ContentId content, ChunkSet chunks) {}

    @Override
    public void progressed(ContentId content, ChunkSet chunks) {}

    @Override
    public void verified(ContentId content, Scope scope, ChunkIndex chunk) {}

    @Override
    public void gone(ContentId content) {}
}
