package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.offer.Fetcher;
import java.util.List;

/** Fetchers as they travel: whatever of an entry the tracker may have left out is null. */
record FetchersBody(List<Fetcher> fetchers) {
    /** Those without a name or a key are left out: nobody could tell whether it is them. */
    List<Fetcher> toFetchers() {
        if (fetchers == null) return List.of();
        return fetchers.stream()
                .filter(fetcher -> fetcher != null && fetcher.name() != null && fetcher.key() != null)
                .map(fetcher ->
                        fetcher.addresses() == null ? new Fetcher(fetcher.name(), fetcher.key(), List.of()) : fetcher)
                .toList();
    }
}
