package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where a folder is.
 *
 * @param path its real path
 * @param fileId its device, inode and time of birth, which a rename keeps; null if it was missing
 */
record Place(String path, @Nullable String fileId) {
    static Place of(Path path) {
        try {
            FileStatus status = FileStatus.of(path, LinkOption.NOFOLLOW_LINKS);

            return new Place(
                    path.toString(),
                    status.device() + ":" + status.identity().inode() + ":"
                            + FileInspector.current().birthTime(path));
        } catch (IOException e) {
            return new Place(path.toString(), null);
        }
    }

    /** Whether the folder that was here is now at the other place, and at no other path as well, as a hard link would be. */
    boolean wasRenamedTo(Place other) {
        return isSameFile(other) && (leadsTo(other) || !isSameFile(of(Path.of(path))));
    }

    /** Without one, a new folder that has got the inode of a deleted one passes for that. */
    boolean hasBirthTime() {
        return fileId != null && !fileId.endsWith(":" + FileInspector.UNKNOWN_BIRTH_TIME);
    }

    /** Where there is no time of birth, an old record has the mtime in its place. */
    boolean isSameFile(Place now) {
        if (fileId == null || now.fileId == null) return false;
        return now.hasBirthTime()
                ? fileId.equals(now.fileId)
                : now.fileId.startsWith(fileId.substring(0, fileId.lastIndexOf(':') + 1));
    }

    /** Whether this path is the other one, or a link to it. */
    boolean leadsTo(Place other) {
        try {
            return RealPaths.of(Path.of(path)).toString().equals(other.path);
        } catch (IOException e) {
            return false;
        }
    }
}
