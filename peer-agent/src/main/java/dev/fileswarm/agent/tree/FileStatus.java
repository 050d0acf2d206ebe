package dev.fileswarm.agent.tree;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The result of one {@code stat} call.
 *
 * @param mode the type and permission bits
 */
public record FileStatus(Kind kind, int mode, long device, FileIdentity identity) {
    private static final int S_IFMT = 0xf000;
    private static final int S_IFDIR = 0x4000;
    private static final int S_IFREG = 0x8000;
    private static final int S_IFLNK = 0xa000;
    private static final int S_IXUSR = 0x40;

    /** The type of a file. */
    public enum Kind {
        FOLDER,
        FILE,
        LINK,
        /** A socket, a device or a named pipe. */
        SPECIAL
    }

    public static FileStatus of(Path path, LinkOption... options) throws IOException {
        Map<String, Object> stat = Files.readAttributes(path, "unix:mode,dev,ino,size,lastModifiedTime,ctime", options);
        int mode = (int) number(stat, "mode");
        Kind kind = switch (mode & S_IFMT) {
            case S_IFDIR -> Kind.FOLDER;
            case S_IFREG -> Kind.FILE;
            case S_IFLNK -> Kind.LINK;
            default -> Kind.SPECIAL;
        };
        FileIdentity identity = new FileIdentity(
                number(stat, "size"), nanos(stat, "lastModifiedTime"), nanos(stat, "ctime"), number(stat, "ino"));
        return new FileStatus(kind, mode, number(stat, "dev"), identity);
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

    /** Whether both describe the same inode. */
    public boolean isSameFile(FileStatus other) {
        return device == other.device && identity.inode() == other.identity.inode();
    }

    private static long number(Map<String, Object> stat, String name) {
        return ((Number) Objects.requireNonNull(stat.get(name))).longValue();
    }

    private static long nanos(Map<String, Object> stat, String name) {
        return ((FileTime) Objects.requireNonNull(stat.get(name))).to(TimeUnit.NANOSECONDS);
    }
}
