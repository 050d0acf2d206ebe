package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One look at the files that processes use. It may miss the processes that the system does not let this account inspect.
 *
 * <p>An instance searches the processes when it is first asked, and may answer all later questions from that search. So each pass over
 * files needs a new instance, and an instance that is never asked costs nothing. Not thread-safe.
 */
public interface FileUsage {
    /** What the user can do about a {@link #problem}. */
    String REMEDY =
            "install lsof if it is missing; if it is slow, unmount the network shares that no longer answer, and try again in a minute";

    /** The answer of a guard. */
    enum Answer {
        YES,
        NO,
        UNKNOWN;

        static Answer of(boolean isSo) {
            return isSo ? YES : NO;
        }
    }

    static FileUsage of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxFileUsage.HAS_PROC ? new LinuxFileUsage() : of(Platform.POSIX);
            case POSIX -> new PosixFileUsage(Lsof.INSTALLED);
            case WINDOWS -> new WindowsFileUsage();
        };
    }

    static FileUsage current() {
        return of(Platform.current());
    }

    /**
     * Names files that the questions will be about, so that a search can be limited to them. Call it before the first question. Other files
     * may still be asked about. A platform whose search is cheap does not read the stream.
     */
    default void expect(Stream<Path> files) {}

    /** Whether another process has the file open for writing. */
    Answer isOpenForWriting(Path file);

    /** Whether a program has the file open, or runs from it, so that the system refuses to replace it. A brief use is waited for. */
    default boolean blocksRename(Path file) {
        return false;
    }

    /** Like {@link #isOpenForWriting(Path)}, for a hard link of a file whose former path has just been replaced. */
    default Answer isOpenForWriting(Path file, Path formerPath) {
        return isOpenForWriting(file);
    }

    /** Whether another account may be writing a file, although {@link #isOpenForWriting} has just found no writer. */
    default boolean mayHideWriter(Path file) throws IOException {
        return false;
    }

    /**
     * Whether any process, including this one, has the file mapped for writing. Only the first write to a clean page updates such a file's
     * times. The answer is also unknown if the file is mapped, and the system does not say whether for writing.
     */
    Answer isMappedForWriting(Path file);

    /** Whether the search has found a mapping of this inode number that may be writable. A filter that does not touch the file. */
    boolean hasMappingOf(long inode);

    /** Whether another process runs from the folder, works in it, has one of its files open or mapped, or was given a path in it. */
    FolderUse useOf(Path folder) throws IOException;

    /** Says why the processes cannot be searched, as in "lsof is not installed". */
    Optional<String> problem();
}
