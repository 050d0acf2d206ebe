package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** An upload that has started and not finished. */
@NullMarked
public record ActiveUpload(PeerName peer, ContentId content, Carried carried, Duration elapsed) {}
