package dev.fileswarm.agent.peer.transport;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The permissions of files that hold secrets. */
@NullMarked
public final class FileModes {
    private static final FileAccess FILES = FileAccess.current();
    private static final int ACCESS = 0777;
    private static final int SETGID = 02000;
    private static final int OPENED_BY_FS_GROUP = 0660;
    private static final int MOUNTED_SECRET = 0440;

    private FileModes() {}

    /** Whether other users can read or write the file. */
    public static boolean isOpenToOthers(Path file) throws IOException {
        return FILES.isOpenToOthers(file) && !isMountedSecret(file);
    }

    /**
     * Makes a file private again that Kubernetes has opened. Whenever it mounts a volume for a pod with fsGroup, it lets that group
     * read and write each file, and gives each folder setgid.
     */
    public static void undoFsGroup(Path file) {
        try {
            if (FILES.isOpenToOthers(file)
                    && (FILES.modeOf(file) & ACCESS) == OPENED_BY_FS_GROUP
                    && hasGroupOfVolume(file)) FILES.makePrivate(file);
        } catch (IOException e) {
            // The file is missing or another account's, which its reader reports.
        }
    }

    /** A Secret's files belong to root and cannot be changed, so a pod without root reads them through its fsGroup. */
    private static boolean isMountedSecret(Path file) throws IOException {
        return (FILES.modeOf(file) & ACCESS) == MOUNTED_SECRET
                && FILES.ownerOf(file).userId() == 0
                && hasGroupOfVolume(file);
    }

    private static boolean hasGroupOfVolume(Path file) throws IOException {
        Path folder = Objects.requireNonNull(file.toRealPath().getParent());
        return (FILES.modeOf(folder) & SETGID) != 0
                && FILES.ownerOf(folder).groupId() == FILES.ownerOf(file).groupId();
    }

    /** Fails if the volume opens every file to other users, as FAT, exFAT and some network mounts do by default. */
    public static void requireSupported(Path folder) throws IOException {
        Path probe;
        try {
            probe = Files.createTempFile(folder, ".mode", ".tmp", FILES.privateFile(folder));
        } catch (IOException e) {
            return; // the folder is read-only or full, which the caller's own write reports better
        }
        try {
            FILES.keepPrivate(probe);
            if (!isOpenToOthers(probe)) return;
        } finally {
            Files.delete(probe);
        }
        throw new UnusableFileException(
                "the volume of " + folder + " does not support file permissions, so other users could read your key",
                "use --home DIR on another volume"
                        + (Ability.FILE_MODES.isAvailable() ? ", or mount this one with umask=077" : ""),
                null);
    }
}
