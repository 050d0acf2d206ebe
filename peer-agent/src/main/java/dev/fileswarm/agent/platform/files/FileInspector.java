package dev.fileswarm.agent.platform.files;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the facts about a file that the JDK has no portable call for. A method follows symbolic links unless it says otherwise. */
public interface FileInspector {
    /** The birth time of a file whose file system keeps none. */
    long UNKNOWN_BIRTH_TIME = 0;

    static FileInspector of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxFileInspector.INSTANCE;
            case POSIX -> PosixFileInspector.INSTANCE;
            case WINDOWS -> WindowsFileInspector.INSTANCE;
        };
    }

    static FileInspector current() {
        return of(Platform.current());
    }

    /** The number of names that a file has. Follows no link at the end of the path. */
    int linkCount(Path file) throws IOException;

    /** Identifies the file system that holds a path. The number may change when the file system is mounted again. */
    long diskOf(Path path) throws IOException;

    /** Whether one file system holds both paths. */
    default boolean isSameDisk(Path one, Path other) throws IOException {
        return diskOf(one) == diskOf(other);
    }

    /**
     * The time at which a file was created, in nanoseconds since 1970, or {@link #UNKNOWN_BIRTH_TIME}. A rename keeps that time, and a new
     * file that reuses an inode has another. Follows no link at the end of the path.
     */
    long birthTime(Path path) throws IOException;

    /** Equal for the names of one file, and different for a file that has replaced it. Follows no link at the end of the path. */
    Object keyOf(Path path) throws IOException;
}
