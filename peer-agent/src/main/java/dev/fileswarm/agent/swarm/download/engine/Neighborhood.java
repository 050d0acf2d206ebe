package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.selection.SiteView;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The answer to a {@link SiteQuery}: the site, and some of its machines to dial. */
@NullMarked
public record Neighborhood(SiteView view, List<Source> sources) {}
