package dev.fileswarm.agent.platform.disk;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;

/**
 * The abilities and limits of file systems that the JDK has no API for. Where a system lacks a call, the answer is the one that is
 * always safe: a file has no holes, it cannot be cloned, and another machine may change it. Thread-safe.
 */
public interface Disk {
    /** What the offset, the length and the address of a direct write must be a multiple of. */
    int DIRECT_ALIGNMENT_BYTES = 4096;

    /** A rename or a deletion. */
    interface Change {
        void run() throws IOException;
    }

    static Disk of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxDisk.INSTANCE;
            case POSIX -> Platform.isMac() ? MacDisk.INSTANCE : PosixDisk.INSTANCE;
            case WINDOWS -> WindowsDisk.INSTANCE;
        };
    }

    static Disk current() {
        return of(Platform.current());
    }

    /** The end of each hole of at least this size, by its start. Finds none if the file cannot be examined. */
    NavigableMap<Long, Long> holesOf(Path file, long minBytes);

    /** Makes a copy that shares its blocks with the original. Returns false, and leaves no file, where the bytes would have to be copied. */
    boolean tryClone(Path original, Path copy) throws IOException;

    /** Exchanges two files or folders in one step. Returns false, and changes nothing, where the system cannot do that. */
    boolean tryExchange(Path one, Path other);

    /**
     * Renames a file, a link or a folder. It replaces no file, not even one that appears during the call, unless the disk has neither such
     * a call nor hard links.
     *
     * @throws FileAlreadyExistsException if the name is taken
     */
    void renameToFreeName(Path from, Path to) throws IOException;

    /** Advises the system to drop a range from the page cache. Dirty and mapped pages stay. */
    void evict(Path file, long offset, long lengthBytes);

    /** Advises the system to read a range into the page cache, and does not wait for it. */
    void prefetch(Path file, long offset, long lengthBytes);

    /** Returns {@link Long#MAX_VALUE} if the file system has no limit or does not report it. */
    long freeInodes(Path existing);

    /** Whether only this kernel changes the files, so that their ctimes follow its clock and it reports every change. False if unknown. */
    boolean isLocal(Path folder);

    /** Printable ASCII that changes whenever the machine restarts, and so may have lost unsynced data. It may change more often. */
    String bootId();

    /** The longest path that system calls accept, in UTF-8. */
    int maxPathBytes();

    /** Runs a change. Where an open file can block it, it is tried again for a moment. */
    default void retryWhileOpen(Change change) throws IOException {
        change.run();
    }

    /** Runs a rename over a file, or its deletion, even if the file is read-only. If that fails, the file stays as it was. */
    default void evenIfReadOnly(Path path, Change change) throws IOException {
        change.run();
    }

    /** Deletes a file or an empty folder, if it exists. It also deletes a read-only one, and retries a briefly open one. */
    default void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    /** Lets the unwritten parts of a file take no room, on a system that needs to be told. */
    default void makeSparse(Path file) {}

    /** Undoes that for a complete file, on a system whose programs refuse sparse files. It may change the file's times. */
    default void makeDense(Path file) throws IOException {}

    /** Opens a file that may be renamed and deleted while it is open. A writable one is created if it is missing. */
    default SeekableFile open(Path file, boolean isWritable) throws IOException {
        return new JdkFile(file, isWritable);
    }

    /** Whether a file's writes can go straight to a local disk, in the form in which the file system would store them anyway. */
    default boolean hasDirectWrites(Path file) {
        return false;
    }

    /** Opens an existing file for such writes. Follows no link. */
    default FileChannel openDirect(Path file) throws IOException {
        throw new FileSystemException(file.toString(), null, "this system has no direct writes");
    }

    /** Where the lock on a file starts, which reaches to {@link Long#MAX_VALUE}. Such a lock keeps no reader from the file's bytes. */
    default long lockStart() {
        return 0;
    }

    /** The bytes that are allocated to a file, or to a folder and its contents; 0 if that cannot be measured. */
    default long allocatedBytes(Path path) {
        return DiskUsage.allocatedBytes(path);
    }
}
