package dev.fileswarm.agent.tracker.offer;

import dev.fileswarm.protocol.content.ContentId;
import java.util.List;

/**
 * A sample of the peers online that hold chunks of a content.
 *
 * @param available whether every chunk that was asked about is held by somebody online
 * @param agentless whether there is no holder, and no agent is behind any offer of the content
 */
public record Holders(ContentId content, List<Holder> holders, boolean available, boolean agentless) {}
