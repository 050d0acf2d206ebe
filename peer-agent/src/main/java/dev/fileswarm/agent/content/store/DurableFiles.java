package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.disk.Syncer;
import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces, renames and deletes the agent's records so that the change survives a power cut.
 *
 * <p>{@link #write} fills a temporary file, syncs it, renames it over the record, and syncs the folder. A reader sees the old text or the
 * new one, and never a part. Once the call has returned, a power cut cannot bring back the old text. Missing folders are created and
 * synced too. Only the owner can read the files and folders.
 *
 * <p>Each sync waits for the disk. A writer on the path of a save or a rollout can leave syncs out with {@link #writeRevertible},
 * {@link #writeUnsynced} or {@link #renameUnsynced}. It then either calls {@link #syncFolder} once for several changes, or copes with
 * the loss. {@code DurableWritesArchitectureTest} lists these writers, and the few that bypass this class.
 *
 * <p>The class takes no locks: of two concurrent writes, the later rename wins. A write that fails keeps the old text, and throws a
 * {@link StoreException} that names the record. A killed process leaves its temporary file, which {@link InterruptedWrites} deletes.
 * Some file systems cannot sync a folder. There a change is still atomic, but a power cut may undo it.
 */
@NullMarked
public final class DurableFiles {
    private DurableFiles() {}

    /** Replaces a file's text, and returns when the disk has the change. */
    public static void write(Path file, String text) throws IOException {
        writeRevertible(file, text);
        syncFolder(folderOf(file));
    }

    /** Replaces a file's text. Until its folder is synced, a power cut may bring back an earlier text, whole. */
    public static void writeRevertible(Path file, String text) throws IOException {
        writeRevertible(file, List.of(text));
    }

    /** The same for a long text that comes in pieces. */
    public static void writeRevertible(Path file, Iterable<String> text) throws IOException {
        createFolder(folderOf(file));
        replace(file, text, /* syncsText= */ true);
    }

    /** Replaces a file's text without any sync. Until the file is synced, a power cut may leave it empty. */
    public static void writeUnsynced(Path file, String text) throws IOException {
        PrivateFiles.createFolder(folderOf(file));
        replace(file, List.of(text), /* syncsText= */ false);
    }

    /** Renames a synced file or a link in one step, over any file of that name, and returns when the disk has the new name. */
    public static void rename(Path from, Path to) throws IOException {
        renameUnsynced(from, to);
        syncFolder(folderOf(to));
    }

    /** Renames in one step. Until the folder is synced, a power cut may undo that. */
    public static void renameUnsynced(Path from, Path to) throws IOException {
        Disk.current().retryWhileOpen(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    /** Deletes a file, if it exists, and returns when the disk has the change. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) syncFolder(folderOf(file));
    }

    /** Creates a private folder and its missing parents, and returns when the disk has them. */
    public static void createFolder(Path folder) throws StoreException {
        Path existing = folder.toAbsolutePath();
        while (!Files.isDirectory(existing)) existing = folderOf(existing);
        PrivateFiles.createFolder(folder);
        for (Path made = folder.toAbsolutePath(); !made.equals(existing); made = folderOf(made))
            syncFolder(folderOf(made));
    }

    /** Returns when the disk has the names in the folder, where the system can do that. */
    public static void syncFolder(Path folder) {
        Syncer.current().syncFolder(folder);
    }

    private static void replace(Path file, Iterable<String> text, boolean syncsText) throws IOException {
        try {
            try {
                replaceOnce(file, text, syncsText);
            } catch (NoSuchFileException e) {
                // A starting agent may have taken the temporary file for that of an interrupted write.
                replaceOnce(file, text, syncsText);
            }
        } catch (ClosedByInterruptException e) {
            throw e; // the writer was told to stop, and the disk has not failed
        } catch (IOException e) {
            throw StoreException.of(e, "write", file);
        }
    }

    private static void replaceOnce(Path file, Iterable<String> text, boolean syncsText) throws IOException {
        Path temporary = Files.createTempFile(
                folderOf(file),
                "." + file.getFileName(),
                ".tmp",
                FileAccess.current().privateFile(file));
        try {
            FileAccess.current().keepPrivate(temporary);
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
                for (String piece : text) out.write(piece.getBytes(StandardCharsets.UTF_8));
                out.flush();
                if (syncsText) channel.force(/* metaData= */ true);
            }
            renameUnsynced(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static Path folderOf(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent());
    }
}
