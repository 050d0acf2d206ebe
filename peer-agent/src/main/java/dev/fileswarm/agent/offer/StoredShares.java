package dev.fileswarm.agent.offer;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What is offered, as it stands in the catalogue while no agent runs. */
public final class StoredShares {
    private StoredShares() {}

    /** Fails as {@link AgentService#withdraw} does where one of the words means no offer. */
    public static void requireOffered(Path storeFolder, List<String> words) throws AgentException, StoreException {
        new OfferWords(entries(storeFolder)).find(words);
    }

    /** Returns the offered files, or else the downloaded ones, that the next agent will serve. */
    public static List<Share> list(Path storeFolder, boolean offered) throws StoreException {
        return entries(storeFolder).stream()
                .filter(entry -> !entry.isAway() && entry.isOffered() == offered)
                .map(Shares::share)
                .toList();
    }

    private static List<SharedEntry> entries(Path storeFolder) throws StoreException {
        if (!Files.exists(storeFolder)) return List.of();
        try (Catalogue catalogue = Catalogue.open(storeFolder)) {
            return catalogue.shared().stream()
                    .filter(entry -> !entry.isUnshared())
                    .toList();
        }
    }
}
