package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Operations on whole folders. */
@NullMarked
public final class Folders {
    /** The name of a home that a container keeps on its target's volume. It is never part of a tree. */
    public static final String VOLUME_HOME = ".fileswarm-home";

    private static final Duration RELEASE_PAUSE = Duration.ofMillis(10);
    private static final int MAX_RELEASE_PAUSES = 200;

    private Folders() {}

    /** Whether a folder holds nothing but unfinished downloads, a container's home and the {@code lost+found} of a new volume. */
    public static boolean isVacant(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.allMatch(child ->
                    child.endsWith("lost+found") || child.endsWith(VOLUME_HOME) || LeftFile.isUnfinished(child));
        }
    }

    /** Deletes a file, a link or a folder with everything in it. Never follows a link; a missing path is no error. */
    public static void deleteRecursively(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                for (Path child : children) deleteRecursively(child);
            }
        }
        deleteOnceReleased(path);
    }

    /** The same after a program has run {@code chmod -R a-w}. */
    public static void deleteEvenIfReadOnly(Path top) throws IOException {
        try {
            deleteRecursively(top);
        } catch (AccessDeniedException e) {
            try (Stream<Path> paths = Files.walk(top)) {
                paths.filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                        .forEach(path -> path.toFile().setWritable(true));
            }
            deleteRecursively(top);
        }
    }

    /** FUSE and NFS keep a deleted file under a hidden name until a moment after it was closed, so its folder is not yet empty. */
    private static void deleteOnceReleased(Path path) throws IOException {
        for (int pauses = 0; ; pauses++) {
            try {
                Disk.current().delete(path);
                return;
            } catch (DirectoryNotEmptyException e) {
                if (pauses == MAX_RELEASE_PAUSES) throw e;
                LockSupport.parkNanos(RELEASE_PAUSE.toNanos());
            }
        }
    }
}
