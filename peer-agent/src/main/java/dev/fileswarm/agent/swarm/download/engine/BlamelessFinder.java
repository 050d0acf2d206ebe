package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Leaves out those whom earlier downloads blamed, and says so once of each. For one download. */
public final class BlamelessFinder implements SourceFinder {
    private final SourceFinder all;
    private final BlameList blames;
    private final Consumer<String> notes;
    private final Set<PeerName> told = new HashSet<>(); // guarded by this

    public BlamelessFinder(SourceFinder all, BlameList blames, Consumer<String> notes) {
        this.all = all;
        this.blames = blames;
        this.notes = notes;
    }

    @Override
    public List<RemotePeer> atHand(ContentId content) {
        return all.atHand(content).stream()
                .filter(peer -> blames.whyNot(peer.name(), content).isEmpty())
                .toList();
    }

    @Override
    public List<Source> find(ContentId content, ChunkSet missing)
            throws SourcesUnavailableException, InterruptedException {
        return blameless(content, all.find(content, missing));
    }

    @Override
    public boolean hasSite() {
        return all.hasSite();
    }

    @Override
    public Optional<Neighborhood> findNeighbors(
            ContentId content, SiteQuery query, Instant startedAt, List<Source> found) {
        return all.findNeighbors(content, query, startedAt, found)
                .map(site -> new Neighborhood(site.view(), blameless(content, site.sources())));
    }

    private List<Source> blameless(ContentId content, List<Source> sources) {
        List<Source> blameless = new ArrayList<>();
        for (Source source : sources) {
            Optional<String> whyNot = blames.whyNot(source.name(), content);
            if (whyNot.isEmpty()) blameless.add(source);
            else tell(source.name(), whyNot.get());
        }
        return blameless;
    }

    private synchronized void tell(PeerName peer, String why) {
        if (told.add(peer)) notes.accept(peer + " is skipped " + why + "; --from " + peer + " uses it anyway");
    }
}
