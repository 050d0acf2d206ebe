package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.model.ContentId;
import dev.fileswarm.agent.base.model.PeerName;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** An upload that has started and not finished. */
@NullMarked
public record ActiveUpload(PeerName peer, ContentId content, Carried carried, Duration elapsed) {}
