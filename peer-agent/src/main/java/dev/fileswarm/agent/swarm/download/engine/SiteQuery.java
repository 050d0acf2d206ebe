package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.protocol.name.PeerName;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a download tells the tracker to find its neighbors.
 *
 * @param selection identifies the wanted chunks, since only downloads that want the same can divide them; null to take no share
 * @param linked the peers whose site the download needs to know, besides those that the tracker names
 */
@NullMarked
public record SiteQuery(@Nullable String selection, Set<PeerName> linked) {}
