package dev.fileswarm.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.sync.table.PathRow;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Follows the permissions in a synced folder, which a restored path must not exceed. After one pass, it reads only the paths that change. Thread-safe. */
@NullMarked
final class FolderModes {
    private final Path root;

    @GuardedBy("this")
    private final Modes.Builder seen = new Modes.Builder();

    /** Those that history had at the start, which count too until all paths have been read. */
    @GuardedBy("this")
    private @Nullable Modes former;

    FolderModes(Path root, @Nullable Modes former) {
        this.root = root;
        this.former = former;
    }

    synchronized Modes current() {
        Modes found = seen.build(/* isTypical= */ true);
        return former == null ? found : found.and(former);
    }

    /** Gives a path the mode that the disk has at a place, which is another path before a move. Returns whether something is there. */
    synchronized boolean read(String path, String place) {
        try {
            seen.add(
                    path,
                    FileStatus.of(
                            place.isEmpty() ? root : PathNames.current().locate(root, place),
                            LinkOption.NOFOLLOW_LINKS));
            return true;
        } catch (IOException goneOrUnreadable) {
            return false;
        }
    }

    /** Reads all synced paths. A path that was deleted while the agent was off is still in a version, and keeps its former mode. */
    void readAll(Iterable<PathRow> rows, BooleanSupplier isCancelled) {
        read("", "");
        for (PathRow row : rows) {
            if (isCancelled.getAsBoolean()) return;
            boolean wasHere =
                    row.isTracked() && (row.base().exists() || row.disk().exists());
            if (wasHere && !read(row.path(), row.path())) keepFormer(row);
        }
        synchronized (this) {
            former = null;
        }
    }

    private synchronized void keepFormer(PathRow row) {
        if (former == null) return;
        if (row.base().revision().isFolder())
            seen.addFolder(row.path(), former.folders().of(row.path()));
        else seen.addFile(row.path(), former.files().of(row.path()));
    }
}
