package dev.fileswarm.agent.peer.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The permissions of files that hold secrets. */
@NullMarked
public final class FileModes {
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("---rw-rw-");

    private FileModes() {}

    /** Whether other users can read or write the file. */
    public static boolean isOpenToOthers(Path file) throws IOException {
        return isPosix(file) && Files.getPosixFilePermissions(file).stream().anyMatch(OTHERS::contains);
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
