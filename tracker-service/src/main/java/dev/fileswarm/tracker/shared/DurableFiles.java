package dev.fileswarm.tracker.shared;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.platform.FileAccess;
import dev.fileswarm.tracker.platform.Platform;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Replaces a file so that a power cut leaves the former file or the whole new one, and only the new one once the call has returned. */
@NullMarked
public final class DurableFiles {
    private static final int MAX_ATTEMPTS = 200;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private DurableFiles() {}

    /** Writes a file that only this account can read, from its first moment. */
    public static void writePrivate(Path file, String text) throws IOException {
        Path unfinished = Path.of(file + TrackerFile.NEW_SUFFIX);
        FileAccess access = FileAccess.current();
        Files.deleteIfExists(unfinished);
        access.keepPrivate(Files.createFile(unfinished, access.privateFile()));
        Files.writeString(unfinished, text);
        replace(unfinished, file);
    }

    /** Syncs a finished file, and puts it in the place of {@code target}, which is in the same folder. */
    public static void replace(Path finished, Path target) throws IOException {
        try (FileChannel file = FileChannel.open(finished, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        rename(finished, target);
    }

    /** Like {@link #replace}, for a file that the caller has synced. */
    public static void rename(Path synced, Path target) throws IOException {
        move(synced, target);
        if (!target.getFileSystem().supportedFileAttributeViews().contains("posix")) return;
        try (FileChannel folder = FileChannel.open(target.resolveSibling("."))) {
            folder.force(true);
        }
    }

    /** On Windows, a program that has either file open blocks the rename. A virus scanner does that for a moment. */
    private static void move(Path from, Path to) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                return;
            } catch (FileSystemException e) {
                if (Platform.current() != Platform.WINDOWS
                        || e instanceof NoSuchFileException
                        || attempt == MAX_ATTEMPTS) throw e;
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }
}
