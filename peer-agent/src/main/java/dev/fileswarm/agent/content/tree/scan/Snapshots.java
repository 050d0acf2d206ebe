package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.tree.FileIdentity;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.SymbolicLinks;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Copies the entries of a scanned tree, so that editing the source cannot affect what is served. The JDK clones a file where
 * the file system can ({@code copy_file_range} on Linux, {@code clonefile} on macOS), and copies its bytes elsewhere.
 */
public final class Snapshots {
    private final Source source;
    private final SourceFiles files;
    private final Path destination;
    private final FileIdentityTable copied;
    private final Iterator<TreeEntry> entries;

    private Snapshots(
            TreeIndex index, Source source, Path destination, FileIdentityTable scanned, FileIdentityTable copied) {
        this.source = source;
        this.files = new SourceFiles(source, scanned);
        this.destination = destination;
        this.copied = copied;
        this.entries = index.entries().iterator();
    }

    /**
     * Copies the tree. After a failure, the caller deletes the destination.
     *
     * @param destination must not exist; it becomes a folder, or the file of a single-file tree
     * @param scanned the identities that the scan recorded
     * @param copied receives the identities of the copies
     * @throws ScanException if a file has changed since the scan
     */
    public static void copy(
            TreeIndex index, Path source, Path destination, FileIdentityTable scanned, FileIdentityTable copied)
            throws IOException, InterruptedException {
        new Snapshots(index, Source.resolve(source), destination, scanned, copied).copyAll();
    }

    private void copyAll() throws IOException, InterruptedException {
        if (Files.exists(destination, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(destination.toString());
        }
        if (source.isFolder()) Files.createDirectory(destination);
        ParallelTasks.<TreeEntry.File>run("snapshot", this::nextFile, () -> this::copyFile);
    }

    /** Creates the folders and links up to the next file. */
    private TreeEntry.@Nullable File nextFile() throws IOException {
        while (entries.hasNext()) {
            switch (entries.next()) {
                case TreeEntry.Folder folder -> Files.createDirectory(destination.resolve(folder.path()));
                case TreeEntry.Link link -> SymbolicLinks.create(destination.resolve(link.path()), link.target());
                case TreeEntry.File file -> {
                    return file;
                }
            }
        }
        return null;
    }

    private void copyFile(TreeEntry.File file) throws IOException {
        Path original = source.locate(file.path());
        Path copy = source.isFolder() ? destination.resolve(file.path()) : destination;
        try {
            // On macOS the JDK clones only if the attributes are copied too.
            Files.copy(original, copy, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (NoSuchFileException e) {
            throw Files.exists(original) ? e : ScanException.changed(original);
        }
        files.requireUnchanged(file);
        copied.put(file.number(), FileIdentity.of(copy));
    }
}
