package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.ContentId;
import org.jspecify.annotations.NullMarked;

/** Says that the sender's requests about a content mean that file of an artifact. It applies until the sender stops following the file. */
@NullMarked
public record Within(ContentId file, ContentId artifact) implements Frame {}
