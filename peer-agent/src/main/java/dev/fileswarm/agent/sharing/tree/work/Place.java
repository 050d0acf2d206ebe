package dev.fileswarm.agent.sharing.tree.work;

import dev.fileswarm.agent.content.tree.FileStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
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
            // A new folder often gets the inode of one that was just deleted.
            FileTime born =
                    Files.readAttributes(path, BasicFileAttributes.class).creationTime();
            return new Place(
                    path.toString(),
                    status.device() + ":" + status.identity().inode() + ":" + born.to(TimeUnit.NANOSECONDS));
        } catch (IOException e) {
            return new Place(path.toString(), null);
        }
    }

    /** Whether the folder that was here is now at the other place, and at no other path as well, as a hard link would be. */
    boolean wasRenamedTo(Place other) {
        return fileId != null && fileId.equals(other.fileId) && (leadsTo(other) || !equals(of(Path.of(path))));
    }

    /** Whether this path is the other one, or a link to it. */
    boolean leadsTo(Place other) {
        try {
            return Path.of(path).toRealPath().toString().equals(other.path);
        } catch (IOException e) {
            return false;
        }
    }
}
