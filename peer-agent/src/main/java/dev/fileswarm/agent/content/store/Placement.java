package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Gives a finished file its final name, in one step that others see wholly or not at all. */
public final class Placement {
    private Placement() {}

    /** Renames over whatever is there, unless it is a folder. */
    public static void replacing(Path from, Path to) throws IOException {
        if (Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) throw exists(to);
        try {
            Disk disk = Disk.current();
            disk.retryWhileOpen(
                    () -> disk.evenIfReadOnly(to, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE)));
        } catch (AtomicMoveNotSupportedException e) {
            copyAndRename(from, to);
        }
    }

    /** For a target on another mount, such as a container's volume. The copy has a fixed name, so a retry takes it over. */
    private static void copyAndRename(Path from, Path to) throws IOException {
        Path copy = to.resolveSibling(".fileswarm.00000000.part");
        try {
            Files.copy(
                    from,
                    copy,
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES,
                    LinkOption.NOFOLLOW_LINKS);
            if (!Files.isSymbolicLink(copy)) SteadyFile.sync(copy);
            Files.move(copy, to, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(copy);
        }
        Files.delete(from);
    }

    /**
     * Renames unless something is there. A rename alone would replace what another process made a moment ago; a second name
     * is refused by the system where there is one already.
     */
    public static void withoutReplacing(Path from, Path to) throws IOException {
        try {
            Files.createLink(to, from);
        } catch (FileAlreadyExistsException e) {
            if (!isSamePlainFile(from, to)) throw exists(to);
            // else the process ended between the two steps last time
        } catch (FileSystemException | UnsupportedOperationException e) {
            moveWhereThereAreNoLinks(from, to);
            return;
        }
        Disk.current().delete(from);
    }

    /** Creates a hard link. Returns false if the file system refuses it. */
    public static boolean tryLink(Path link, Path existing) throws IOException {
        try {
            Files.createLink(link, existing);
            return true;
        } catch (FileSystemException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Creates a hard link, or else a durable copy. */
    public static void linkOrCopy(Path existing, Path link) throws IOException {
        if (!tryLink(link, existing)) SteadyFile.sync(Files.copy(existing, link));
    }

    /** Whether both are names of one file; {@code to} may be absent. */
    static boolean isSamePlainFile(Path from, Path to) throws IOException {
        return Files.exists(to, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(to) && Files.isSameFile(from, to);
    }

    private static void moveWhereThereAreNoLinks(Path from, Path to) throws IOException {
        try {
            Disk.current().retryWhileOpen(() -> Files.move(from, to));
        } catch (FileAlreadyExistsException e) {
            throw exists(to);
        }
    }

    private static StoreException exists(Path path) {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return new StoreException(
                    StoreException.Kind.EXISTS, path, path + " is a folder", "choose another name (-o NAME)");
        }
        return new StoreException(
                StoreException.Kind.EXISTS,
                path,
                path + " already exists",
                "choose another name (-o NAME), or overwrite it with --force");
    }
}
