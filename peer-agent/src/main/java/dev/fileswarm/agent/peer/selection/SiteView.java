package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.name.PeerName;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A download's site, as the tracker describes it.
 *
 * @param importers the machines that divide the wanted chunks, earliest first; empty if this download takes no part in a division
 * @param holders a few neighbors that between them hold what the site has
 * @param neighbors other machines of the site; later views add to them
 */
@NullMarked
public record SiteView(
        String name, PeerName self, List<PeerName> importers, Set<PeerName> holders, Set<PeerName> neighbors) {}
