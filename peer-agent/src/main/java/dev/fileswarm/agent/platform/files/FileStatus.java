package dev.fileswarm.agent.platform.files;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of one {@code stat} call.
 *
 * @param mode the type and permission bits
 * @param links the number of hard links
 */
public record FileStatus(Kind kind, int mode, long device, int links, FileIdentity identity) {
    private static final int S_IFMT = 0xf000;
    private static final int S_IFDIR = 0x4000;
    private static final int S_IFREG = 0x8000;
    private static final int S_IFLNK = 0xa000;
    private static final int S_IXUSR = 0x40;
    private static final int S_IWUGO = 0x92;

    /** The type of a file. */
    public enum Kind {
        FOLDER,
        FILE,
        LINK,
        /** A socket, a device, a named pipe, or a junction of Windows. */
        SPECIAL
    }

    public static FileStatus of(Path path, LinkOption... options) throws IOException {
        return Platform.current() == Platform.WINDOWS
                ? WindowsFileInspector.statusOf(path, options)
                : Stat.read(path, options);
    }

    public static FileStatus of(int mode, long device, int links, FileIdentity identity) {
        return new FileStatus(kindOf(mode), mode, device, links, identity);
    }

    /** The type that the bits of a mode name. */
    public static Kind kindOf(int mode) {
        return switch (mode & S_IFMT) {
            case S_IFDIR -> Kind.FOLDER;
            case S_IFREG -> Kind.FILE;
            case S_IFLNK -> Kind.LINK;
            default -> Kind.SPECIAL;
        };
    }

    /** Follows no link at the end of the path. Returns null if the path is missing, and fails if it cannot be examined. */
    public static @Nullable FileStatus ifExists(Path path) throws IOException {
        try {
            return of(path, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Follows no link at the end of the path. Empty if the path is missing or cannot be examined. */
    public static Optional<FileStatus> find(Path path) throws IOException {
        try {
            return Optional.of(of(path, LinkOption.NOFOLLOW_LINKS));
        } catch (FileSystemException e) {
            return Optional.empty();
        }
    }

    /** Whether the owner may execute it, the one permission that a tree records. */
    public boolean isExecutable() {
        return (mode & S_IXUSR) != 0;
    }

    /** Whether its mode lets any account write. */
    public boolean isWritable() {
        return (mode & S_IWUGO) != 0;
    }

    /** Whether both describe the same inode. */
    public boolean isSameFile(FileStatus other) {
        return device == other.device && identity.inode() == other.identity.inode();
    }
}
