package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the originals for a download that has no {@link PushCache}, because it is partial or has no body. It takes the download's own files,
 * and those that the former downloads at its path have cached. The command waits for that, since it may leave no agent behind. So it takes
 * only as much as a cache has, the small files first. Not thread-safe.
 */
final class OriginalsCollector {
    private static final Logger log = LoggerFactory.getLogger(OriginalsCollector.class);

    private final TreeArrival arrival;
    private final TreeArrival.Caching caching;
    private final List<SharedTree> former;
    private long leftBytes = CachePlan.MAX_FOLDER_BYTES;

    OriginalsCollector(SharedTrees trees, TreeArrival arrival, TreeArrival.Caching caching) {
        this.arrival = arrival;
        this.caching = caching;
        this.former = trees.at(
                RealPaths.ofOrSame(arrival.target()),
                copy -> copy.isDownloaded()
                        && copy.artifact().equals(arrival.request().artifact())
                        && copy.scope().equals(arrival.request().scope()));
    }

    /** Call this before the new copy replaces the former ones. A failure costs only the originals. */
    void collect() {
        TreeIndex index = arrival.index();
        try {
            for (boolean areLarge : List.of(false, true)) {
                for (TreeEntry entry : arrival.present().entriesOf(index)) {
                    if (entry instanceof TreeEntry.File file && file.isLarge() == areLarge)
                        add(file, FileBytes.of(BodyRange.locate(index, arrival.target(), file)));
                }
                for (SharedTree tree : former.reversed()) addCachedBy(tree, areLarge);
            }
        } catch (IOException e) {
            log.info("cannot keep the originals of {}: {}", arrival.target(), e.toString());
        }
    }

    private void addCachedBy(SharedTree tree, boolean areLarge) throws IOException {
        if (!tree.isCached()) return;
        try (ServedFilesHandle.Lease lease = tree.open()) {
            for (TreeEntry.File file : lease.files().index().files()) {
                if (file.isLarge() == areLarge)
                    tree.cache().find(lease.files(), file).ifPresent(cached -> add(file, cached));
            }
        }
    }

    private void add(TreeEntry.File file, FileBytes bytes) {
        long costBytes = DiskRoom.footprintOf(file.sizeBytes());
        if (costBytes <= leftBytes && caching.keepOriginal().test(file.content(), bytes)) leftBytes -= costBytes;
    }
}
