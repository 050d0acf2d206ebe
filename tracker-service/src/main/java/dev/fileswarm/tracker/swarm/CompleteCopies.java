package dev.fileswarm.tracker.swarm;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Service;

/** Counts the online peers that hold several contents completely, such as the index and the body of a tree. */
@NullMarked
@Service
public class CompleteCopies {
    private final HoldingStore holdings;
    private final Peers peers;

    CompleteCopies(HoldingStore holdings, Peers peers) {
        this.holdings = holdings;
        this.peers = peers;
    }

    /** Counts the complete copies of a non-empty list of contents, without those of some peers. */
    public int count(List<ContentId> contents, Sight reader, Set<PeerName> except) {
        Set<String> members = completeHolders(contents.getFirst());
        for (ContentId content : contents.subList(1, contents.size())) {
            if (!members.isEmpty()) members.retainAll(completeHolders(content));
        }
        if (members.isEmpty()) return 0;
        return (int)
                peers.online(members.stream().map(Membership::nameIn).collect(Collectors.toSet())).values().stream()
                        .filter(peer -> peer.serves()
                                && !except.contains(peer.name())
                                && !reader.isHidden(peer)
                                && members.contains(Membership.of(peer).text()))
                        .count();
    }

    /** The memberships that hold every chunk, online or not. */
    private Set<String> completeHolders(ContentId content) {
        Set<String> members = new HashSet<>();
        holdings.walk(content.toString(), holding -> {
            if (holding.complete()) members.add(holding.member());
            return true;
        });
        return members;
    }
}
