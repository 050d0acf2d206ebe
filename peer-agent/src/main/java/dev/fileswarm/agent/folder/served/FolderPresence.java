package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that a watched or synced folder is where it was, since a missing one must not pass for deleted files.
 *
 * @param mounts the mount points that it is known to have
 */
@NullMarked
public record FolderPresence(Path folder, List<String> mounts) {
    /** Fails if a disk is not mounted. */
    public void requireMounts(Advice advice) throws AgentException {
        for (String mount : mounts) {
            if (!MountTable.isMounted(Path.of(mount)))
                throw ErrorCode.FILE_NOT_FOUND.exception("nothing is mounted at " + mount, advice);
        }
    }

    public void requirePath(Advice advice) throws AgentException {
        try {
            if (RealPaths.of(folder).equals(folder)) return;
        } catch (IOException missing) {
            // Refused below, like a link.
        }
        throw ErrorCode.FILE_NOT_FOUND.exception("the path is missing, or has become a link", advice);
    }
}
