package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.content.Digest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes the place of the {@link PushCache} after a partial download, so that history gets the originals of the files that the user edits.
 * The folder then has files of several versions, and no single body describes it. Each original is therefore a file of its own, named by
 * the hash of its path and by its content id. The next whole download or push replaces the copy that has them.
 *
 * <p>Nothing is synced, and nothing is served. Readers verify what they read. Thread-safe.
 */
final class OriginalFiles {
    private static final int BLOCK_BYTES = 4096;

    private final Path folder;
    private final CacheBudget budget;
    private final boolean exists;

    OriginalFiles(Path folder, CacheBudget budget) {
        this.folder = folder;
        this.budget = budget;
        this.exists = Files.isDirectory(folder);
        if (exists)
            budget.setUsed(
                    folder, files().mapToLong(file -> costOf(file.length())).sum());
    }

    Optional<FileBytes> find(TreeEntry.File wanted) {
        if (!exists) return Optional.empty();
        Path file = folder.resolve(nameOf(wanted));
        return file.toFile().length() == wanted.sizeBytes() ? Optional.of(FileBytes.of(file)) : Optional.empty();
    }

    /** Returns the space to the budget. */
    void close() {
        budget.setUsed(folder, 0);
    }

    Stream<File> files() {
        File[] files = folder.toFile().listFiles();
        return files == null ? Stream.empty() : Stream.of(files);
    }

    static String nameOf(TreeEntry.File file) {
        return Digest.sha256(file.path()) + "-" + file.content();
    }

    static long costOf(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, BLOCK_BYTES) * BLOCK_BYTES;
    }
}
