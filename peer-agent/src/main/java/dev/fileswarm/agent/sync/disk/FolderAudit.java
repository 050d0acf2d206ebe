package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Compares a whole folder with a state of its table, to find the changes that have had no event. It changes neither, so it can run beside the sync. */
public final class FolderAudit {
    private final Path root;
    private final StoredTable.Frozen rows;
    private final List<String> changed = new ArrayList<>();

    private FolderAudit(Path root, StoredTable.Frozen rows) {
        this.root = root;
        this.rows = rows;
    }

    /** Returns the paths that differ, or {@link RecentChanges#ALL} if the sync should examine every path. */
    public static List<String> findChanges(Path root, StoredTable.Frozen rows, BooleanSupplier isStopped) {
        FolderAudit audit = new FolderAudit(root, rows);
        try {
            audit.findNewPaths("");
            for (PathRow row : rows) {
                if (isStopped.getAsBoolean() || audit.changed.size() >= RecentChanges.MAX_PATHS)
                    return List.of(RecentChanges.ALL);
                if (row.disk().exists()) audit.compare(row);
            }
        } catch (IOException e) {
            return List.of(RecentChanges.ALL);
        }
        boolean hasNewRules = audit.changed.stream().map(TreePaths::name).anyMatch(ScanOptions.IGNORE_FILE::equals);
        return hasNewRules ? List.of(RecentChanges.ALL) : audit.changed;
    }

    private void compare(PathRow row) throws IOException {
        FileStatus found = FileStatus.find(locate(row.path())).orElse(null);
        if (found != null && row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED)) return;
        if (!DiskFolder.isAsKnown(found, row)) changed.add(row.path());
        else if (row.disk().isOpenFolder()) findNewPaths(row.path());
    }

    private void findNewPaths(String folder) throws IOException {
        for (String name : DiskFolder.namesIn(locate(folder))) {
            String path = TreePaths.child(folder, name);
            if (!rows.get(path).disk().exists()) changed.add(path);
        }
    }

    private Path locate(String path) {
        return DiskFolder.locate(root, path);
    }
}
