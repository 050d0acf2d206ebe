package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.FolderCache;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanScreen;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the pushes of one watch remember, so that the next one reads less. One thread pushes, and any may ask for the tracked paths.
 *
 * <p>A sync also keeps the scan of a push that has failed. Otherwise a large new file would be hashed again after each lost race, and
 * would never be published while a colleague keeps saving.
 */
final class ScanMemory implements AutoCloseable {
    private final FolderCache cache = new FolderCache();
    private @Nullable ServedCopyFolder failedScan;

    /** The published paths that the rules would leave out if they were new. */
    private volatile Set<String> tracked = Set.of();

    FolderCache cache() {
        return cache;
    }

    @Nullable
    TreeMetadata failedScan() {
        return failedScan == null ? null : failedScan.metadata();
    }

    /** Takes over the folder of a failed push, unless that still has to be deleted. */
    boolean keep(ServedCopyFolder scan) {
        try {
            scan.deletePending();
        } catch (IOException e) {
            return false;
        }
        close();
        failedScan = scan;
        return true;
    }

    /** Returns whether the paths differ from the former ones. */
    boolean track(Set<String> paths) {
        boolean isNew = !tracked.equals(paths);
        tracked = Set.copyOf(paths);
        return isNew;
    }

    /** Makes a walk or the events cover the tracked paths, as a push does. */
    ScanOptions tracking(ScanOptions options) {
        return options.withScreen(new ScanScreen() {
            @Override
            public Choice choose(String path, Path location, FileStatus status) {
                return Plain.TAKE;
            }

            @Override
            public boolean tracks(String path) {
                return tracked.contains(path);
            }
        });
    }

    /** Deletes the kept scan. */
    @Override
    public void close() {
        if (failedScan != null) failedScan.delete();
        failedScan = null;
    }
}
