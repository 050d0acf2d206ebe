package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.ThreeWay;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the start of a sync would do to the paths of a version, in files.
 *
 * @param present how many of those paths have a file in the folder
 */
record MergeCount(long fetched, long published, long setAside, long deleted, long present) {
    /** @param base that of the folder's working copy; null if it is none */
    static MergeCount of(
            Path folder, @Nullable BaseFiles base, TreeIndex version, PathFilter selection, HashProgress progress)
            throws IOException, InterruptedException {
        FolderComparer disk = base != null
                ? base.comparerAt(folder)
                : new FolderComparer(
                        entry -> PathNames.current().locate(folder, entry.path()),
                        FolderComparer.Identities.NONE,
                        FolderComparer.Hasher.reporting(progress));
        long fetched = 0;
        long published = 0;
        long setAside = 0;
        long deleted = 0;
        long present = 0;
        for (EntryPair pair : EntryPair.of(base == null ? List.of() : base.entries(), version.entries())) {
            DiskEntry found = disk.next(pair);
            if (pair.isOnlyFolder()) continue;
            ThreeWay way = ThreeWay.of(pair, found::hasContentOf);
            boolean isHere = found.exists() || selection.selects(pair.any());
            boolean isTaken =
                    isHere && pair.next() != null && (way == ThreeWay.INCOMING || way == ThreeWay.CONFLICTING);
            boolean isSent = found.exists() && (way == ThreeWay.LOCAL || way == ThreeWay.CONFLICTING);
            fetched += isTaken ? 1 : 0;
            published += isSent ? 1 : 0;
            setAside += isTaken && isSent ? 1 : 0;
            deleted += isHere && !found.exists() && way == ThreeWay.LOCAL ? 1 : 0;
            present += found.exists() && !found.isFolder() ? 1 : 0;
        }
        return new MergeCount(fetched, published, setAside, deleted, present);
    }
}
