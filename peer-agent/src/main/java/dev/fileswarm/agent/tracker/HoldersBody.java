package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.offer.Holder;
import dev.fileswarm.agent.tracker.offer.Holders;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Holders as they travel: each map is base64url, and its length is known from the content id alone. */
record HoldersBody(List<Entry> holders, boolean available, String site, Boolean agentless) {
    record Entry(PeerName name, PeerKey key, List<PeerEndpoint> addresses, boolean complete, int held, String map) {}

    /** Holders whose map is not one of this content are left out: nothing can be asked of them. */
    Holders toHolders(ContentId content) {
        List<Holder> read = new ArrayList<>();
        for (Entry entry : holders == null ? List.<Entry>of() : holders) {
            if (entry.name() == null || entry.key() == null) continue;
            try {
                List<PeerEndpoint> addresses = entry.addresses() == null ? List.of() : List.copyOf(entry.addresses());
                ChunkSet chunks = chunks(content.layout().chunkCount(), entry);
                read.add(new Holder(entry.name(), entry.key(), addresses, entry.complete(), entry.held(), chunks));
            } catch (IllegalArgumentException e) {
                continue;
            }
        }
        return new Holders(content, List.copyOf(read), available, Boolean.TRUE.equals(agentless));
    }

    private static ChunkSet chunks(int chunkCount, Entry entry) {
        if (entry.complete()) return ChunkSet.all(chunkCount);
        return entry.map() == null
                ? null
                : ChunkSet.fromMap(chunkCount, Base64.getUrlDecoder().decode(entry.map()));
    }
}
