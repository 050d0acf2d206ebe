package dev.fileswarm.agent.sync.table;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The table's evidence that the folder is still the one that its bases describe.
 *
 * @param generation the one that the marker is confirmed to have; 0 before the first
 * @param pending the one that the marker gets next, and may have already; 0 if none is recorded
 * @param isRestored whether the doubted bases are those of a restore. Otherwise only their absences and older files are in doubt
 * @param disks what is mounted at each mount point in the folder, by its path
 * @param knowsDisks whether a scan has recorded all of them, so that any other is new
 */
@NullMarked
public record FolderEvidence(
        long generation, long pending, boolean isRestored, Map<String, String> disks, boolean knowsDisks) {
    public static final FolderEvidence NEW =
            new FolderEvidence(0, 0, /* isRestored= */ false, Map.of(), /* knowsDisks= */ false);

    public FolderEvidence marked(long confirmed, long next) {
        return new FolderEvidence(confirmed, next, isRestored, disks, knowsDisks);
    }

    public FolderEvidence restored(boolean next) {
        return new FolderEvidence(generation, pending, next, disks, knowsDisks);
    }

    public FolderEvidence mounting(Map<String, String> next, boolean areAll) {
        return new FolderEvidence(generation, pending, isRestored, Map.copyOf(next), areAll);
    }
}
