package dev.fileswarm.agent.mount;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.platform.mounts.FuseSetup;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Examines the folders at which versions are mounted. */
final class MountPoints {
    private static final Logger log = LoggerFactory.getLogger(MountPoints.class);

    private MountPoints() {}

    /** Whether a killed agent has left its mount here. The kernel answers other questions from its cache. */
    static boolean isDead(Path folder) {
        return FuseSetup.mountPoints().contains(folder) && folder.toFile().list() == null;
    }

    static void requireVacant(Path folder) throws AgentException, IOException {
        String shown = Printable.escaped(folder.toString());
        if (FuseSetup.mountPoints().stream().anyMatch(folder::startsWith))
            throw ErrorCode.FILE_EXISTS.exception(
                    shown + " is a mount already, or lies in one", "choose another folder");
        if (Files.notExists(folder)) return;
        if (!Files.isDirectory(folder) || !Folders.isVacant(folder))
            throw ErrorCode.FILE_EXISTS.exception(
                    shown + " is not an empty folder, and a mount would hide it", "choose a new or empty folder");
    }

    /** Removes what a mount has left. A folder with files stays. */
    static void clear(Path folder, boolean deletesFolder) {
        if (isDead(folder)) FuseSetup.detach(folder);
        if (deletesFolder
                && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && !folder.toFile().delete()) log.info("{} is not deleted", folder);
    }
}
