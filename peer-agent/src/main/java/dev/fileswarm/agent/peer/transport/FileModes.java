package dev.fileswarm.agent.peer.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The permissions of files that hold secrets. */
@NullMarked
public final class FileModes {
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("---rw-rw-");
    private static final int ACCESS = 0777;
    private static final int SETGID = 02000;
    private static final int OPENED_BY_FS_GROUP = 0660;
    private static final int MOUNTED_SECRET = 0440;

    private FileModes() {}

    /** Whether other users can read or write the file. */
    public static boolean isOpenToOthers(Path file) throws IOException {
        return isPosix(file)
                && Files.getPosixFilePermissions(file).stream().anyMatch(OTHERS::contains)
                && !isMountedSecret(file);
    }

    /**
     * Makes a file private again that Kubernetes has opened. Whenever it mounts a volume for a pod with fsGroup, it lets that group
     * read and write each file, and gives each folder setgid.
     */
    public static void undoFsGroup(Path file) {
        try {
            if (isPosix(file) && (attribute(file, "mode") & ACCESS) == OPENED_BY_FS_GROUP && hasGroupOfVolume(file))
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            // The file is missing or another account's, which its reader reports.
        }
    }

    /** A Secret's files belong to root and cannot be changed, so a pod without root reads them through its fsGroup. */
    private static boolean isMountedSecret(Path file) throws IOException {
        return (attribute(file, "mode") & ACCESS) == MOUNTED_SECRET
                && attribute(file, "uid") == 0
                && hasGroupOfVolume(file);
    }

    private static boolean hasGroupOfVolume(Path file) throws IOException {
        Path folder = Objects.requireNonNull(file.toRealPath().getParent());
        return (attribute(folder, "mode") & SETGID) != 0 && attribute(folder, "gid") == attribute(file, "gid");
    }

    private static int attribute(Path path, String name) throws IOException {
        return (int) Files.getAttribute(path, "unix:" + name);
    }

    /** Fails if the volume opens every file to other users, as FAT, exFAT and some network mounts do by default. */
    public static void requireSupported(Path folder) throws IOException {
        Path probe;
        try {
            probe = Files.createTempFile(folder, ".mode", ".tmp", ownerOnly(folder));
        } catch (IOException e) {
            return; // the folder is read-only or full, which the caller's own write reports better
        }
        try {
            if (!isOpenToOthers(probe)) return;
        } finally {
            Files.delete(probe);
        }
        throw new UnusableFileException(
                "the volume of " + folder + " does not support file permissions, so other users could read your key",
                "use --home DIR on another volume, or mount this one with umask=077",
                null);
    }

    static FileAttribute<?>[] ownerOnly(Path folder) {
        if (!isPosix(folder)) return new FileAttribute<?>[0];
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        };
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
