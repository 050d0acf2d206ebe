package dev.fileswarm.agent.platform.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Uses the JDK's {@code unix} attribute view. */
class PosixFileInspector implements FileInspector {
    static final FileInspector INSTANCE = new PosixFileInspector();

    @Override
    public int linkCount(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public long diskOf(Path path) throws IOException {
        return (long) Files.getAttribute(path, "unix:dev");
    }

    @Override
    public long birthTime(Path path) throws IOException {
        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        // The JDK reports the mtime where the file system keeps no such time.
        boolean isKept = !file.creationTime().equals(file.lastModifiedTime()) || keepsBirthTime(path);
        return isKept ? file.creationTime().to(TimeUnit.NANOSECONDS) : UNKNOWN_BIRTH_TIME;
    }

    /** The file systems of macOS keep birth times. */
    boolean keepsBirthTime(Path path) {
        return true;
    }

    @Override
    public Object keyOf(Path path) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .fileKey(),
                "unknown");
    }
}
