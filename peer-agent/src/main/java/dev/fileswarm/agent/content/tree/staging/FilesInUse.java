package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the files that an update must not replace or remove now. The program that writes one would lose its writes, or damage the new
 * file. Each pass over files needs a new instance.
 *
 * <p>A file whose writers are unknown counts as unused, since it would otherwise block every update.
 */
public final class FilesInUse {
    private static final String SQLITE_LOG_SUFFIX = "-wal";

    private final FileUsage usage;
    private final @Nullable BaseFiles base;
    private boolean isUnknown;

    public FilesInUse(FileUsage usage, @Nullable BaseFiles base) {
        this.usage = usage;
        this.base = base;
    }

    /** Takes the file's path in the tree, and its place on disk. */
    public boolean contains(String path, Path location) {
        Answer isOpen = usage.isOpenForWriting(location);
        isUnknown |= isOpen == Answer.UNKNOWN;
        return isOpen == Answer.YES
                || usage.isMappedForWriting(location) == Answer.YES
                || hasOwnLog(path, location)
                || usage.blocksRename(location);
    }

    /** SQLite would apply the write-ahead log of another account's program, or of one that has crashed, to the new file. */
    private boolean hasOwnLog(String path, Path location) {
        return new File(location + SQLITE_LOG_SUFFIX).length() > 0
                && (base == null || base.index().find(path + SQLITE_LOG_SUFFIX).isEmpty());
    }

    /** Says why the writers of some file could not be found. */
    Optional<String> problem() {
        return isUnknown ? usage.problem() : Optional.empty();
    }
}
