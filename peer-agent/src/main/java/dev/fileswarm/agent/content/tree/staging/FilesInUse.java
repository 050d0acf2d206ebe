package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the files that an update must not replace or remove now. The program that writes one would lose its writes, or damage the new
 * file. Each pass over files needs a new instance.
 *
 * <p>A file whose writers are unknown counts as in use. {@link #requireKnown} then gives the user the cause.
 */
public final class FilesInUse {
    /** Completes "a program has the file". */
    public static final String USE =
            Ability.REPLACING_OPEN_FILES.isAvailable() ? "open for writing" : "open or running";

    private static final String SQLITE_LOG_SUFFIX = "-wal";

    private final FileUsage usage;
    private final Predicate<String> isPublished;
    private boolean isUnknown;

    public FilesInUse(FileUsage usage, @Nullable BaseFiles base) {
        this(usage, (Predicate<String>)
                path -> base != null && base.index().find(path).isPresent());
    }

    private FilesInUse(FileUsage usage, Predicate<String> isPublished) {
        this.usage = usage;
        this.isPublished = isPublished;
    }

    /** The same for a folder that has no base index. */
    public static FilesInUse among(Predicate<String> isPublished, FileUsage usage) {
        return new FilesInUse(usage, isPublished);
    }

    /** Takes the file's path in the tree, and its place on disk. */
    public boolean contains(String path, Path location) {
        Answer isOpen = usage.isOpenForWriting(location);
        isUnknown |= isOpen == Answer.UNKNOWN;
        return isOpen != Answer.NO
                || usage.isMappedForWriting(location) == Answer.YES
                || hasOwnLog(path, location)
                || usage.blocksRename(location);
    }

    /** SQLite would apply the write-ahead log of another account's program, or of one that has crashed, to the new file. */
    private boolean hasOwnLog(String path, Path location) {
        return new File(location + SQLITE_LOG_SUFFIX).length() > 0 && !isPublished.test(path + SQLITE_LOG_SUFFIX);
    }

    /** Why the writers of a file that was asked about could not be found; empty if all were. */
    public Optional<String> problem() {
        return isUnknown ? Optional.of(usage.problem().orElse("the system does not say")) : Optional.empty();
    }

    /** Fails if the writers of a file that was asked about could not be found. The target is the file or folder that is being updated. */
    public void requireKnown(Path target) throws StoreException {
        if (!isUnknown) return;
        throw new StoreException(
                StoreException.Kind.LOCKED,
                target,
                target + " is not updated, because a program may be writing what would be replaced: "
                        + problem().orElseThrow(),
                FileUsage.REMEDY + ". Or get the version under another name (-o NAME)");
    }
}
