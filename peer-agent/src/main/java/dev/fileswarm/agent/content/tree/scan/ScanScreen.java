package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Decides which of the listed files a scan takes as they are. It is called in index order, on one thread. */
public interface ScanScreen {

    ScanScreen NONE = (_, _, _) -> Plain.TAKE;

    /** What the scan does with an entry. A folder that is left out is not entered. */
    sealed interface Choice {}

    /** The choices that need no other file. */
    enum Plain implements Choice {
        TAKE,
        LEAVE_OUT
    }

    /** Reads another file in place of the listed one. */
    record StandIn(Path file) implements Choice {}

    Choice choose(String path, Path location, FileStatus status) throws IOException;

    /**
     * Asked before {@link #choose} about a file of Finder or Explorer, in a scan that {@linkplain ScanOptions#skipsEditorFiles skips} those.
     * Returns whether to treat it like any other file.
     */
    default boolean keepsDesktopFile(String path, FileStatus status) throws IOException {
        return false;
    }

    /** What earlier walks have read; null to examine every entry. */
    default @Nullable FolderCache cache() {
        return null;
    }

    /** Whether the scan names the files that look unfinished. That opens many, and only a person reads the warning. */
    default boolean warnsOfUnfinishedFiles() {
        return true;
    }
}
