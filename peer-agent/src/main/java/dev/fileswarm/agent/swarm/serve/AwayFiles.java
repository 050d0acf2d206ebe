package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.swarm.library.FileCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Shared files that are not to be reached. Nobody can tell one that was deleted from one whose disk is away for a moment, so the catalogue
 * keeps what is known of them for a while: hashing all of a disk again takes hours.
 */
final class AwayFiles {

    private final Catalogue catalogue;

    /** Of all that may be away: the catalogue can be long, and is read for others, too. */
    private final Set<Path> paths = ConcurrentHashMap.newKeySet();

    AwayFiles(Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    /** One that was away in an earlier run is looked for. */
    void known(SharedEntry away) {
        paths.add(away.path());
    }

    /** Notes that a shared file is away. @return what it was shared as; empty where it was away already */
    Optional<SharedEntry> add(Path path) {
        Optional<SharedEntry> shared = catalogue.shared(path).filter(entry -> !entry.isAway());
        shared.ifPresent(entry -> catalogue.share(
                entry.awaySince(System.currentTimeMillis()),
                catalogue.manifest(entry.content()).orElseThrow()));
        paths.add(path);
        return shared;
    }

    /**
     * Looks for all of them.
     *
     * @param back takes each that is there again, perhaps with another time of change: then it is read before it is served
     * @param lost takes each that has been away for too long, and each unshared one that is gone
     */
    void look(Consumer<SharedEntry> back, Consumer<SharedEntry> lost) {
        long lostMillis = System.currentTimeMillis() - FileCheck.KEEP_MISSING.toMillis();
        for (Path path : List.copyOf(paths)) {
            paths.remove(path); // before it is read: it may go away again at this moment
            catalogue.shared(path).filter(SharedEntry::isAway).ifPresent(entry -> {
                paths.add(path);
                boolean isThere = isThere(entry);
                if (isThere && !entry.isUnshared()) back.accept(entry);
                else if (!isThere && entry.awaySinceMillis() < lostMillis) lost.accept(entry);
            });
        }
    }

    private static boolean isThere(SharedEntry entry) {
        try {
            return FileStamp.of(entry.path()).sizeBytes() == entry.stamp().sizeBytes();
        } catch (IOException e) {
            return false;
        }
    }
}
