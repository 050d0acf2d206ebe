package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.shared.Caller;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Removes the listings and indexes that no search needs, and builds missing indexes before a search waits for them. */
@Component
class ListingSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(ListingSweeper.class);
    private static final long FIRST_MILLIS = 10_000;
    private static final long EVERY_MILLIS = 300_000;

    private final ListingStore store;
    private final Listings listings;
    private final SearchScope scope;
    private final PathIndexes indexes;

    ListingSweeper(ListingStore store, Listings listings, SearchScope scope, PathIndexes indexes) {
        this.store = store;
        this.listings = listings;
        this.scope = scope;
        this.indexes = indexes;
    }

    @Scheduled(initialDelay = FIRST_MILLIS, fixedDelay = EVERY_MILLIS)
    void sweep() {
        try {
            List<PeerName> owners = store.owners();
            owners.forEach(listings::pruneOwner);
            indexes.keepOnly(owners.isEmpty() ? List.of() : scope.all(Caller.OPERATOR, null));
        } catch (RuntimeException e) {
            LOG.debug("A sweep of listings failed and will be repeated", e);
        }
    }
}
